/** What a product must do for a regulated customer, and the tests that show it. */
import type { Instruction } from '../../delivery/upgrade/manual/rules.ts';
import type { HealthCheck } from '../../delivery/upgrade/plan/probe/rules.ts';

export const requirementRisks = ['high', 'medium', 'low'] as const;
export type RequirementRisk = (typeof requirementRisks)[number];

export type Bilingual = { zh: string; en: string };

export type RequirementTest = {
  /** Unique within its requirement. */
  id: string;
  /** The expected result, in words. */
  expected: Bilingual;
  /** It changes data, so it never runs at a production site. */
  writes?: boolean;
} & (
  | ({ kind: 'probe' } & Pick<HealthCheck, 'probe' | 'expect'>)
  | ({ kind: 'manual' } & Instruction)
  /** Cases of the JUnit XML that the vendor uploads for a release. */
  | { kind: 'junit'; case: string }
);

export type RequirementSpec = {
  /** As people write it, such as `URS-012`. Unique among the requirements that apply to one customer. */
  key: string;
  /** Set if it is one customer's own. */
  customer?: string;
  title: Bilingual;
  module: string;
  risk: RequirementRisk;
  /** Names or `*` patterns. A release that changes one of them affects the requirement. */
  tables: string[];
  /** Ids or kinds of the interfaces, and ids of the customizations, that it depends on. */
  interfaces: string[];
  customizations: string[];
  /** The id of the regulation that added it. */
  regulation?: string;
  tests: RequirementTest[];
};

/** The newest result of each case of one test, once this JUnit file was uploaded. A skipped case is `inconclusive`. */
export type VendorResult = {
  requirement: string;
  test: string;
  verdict: 'passed' | 'failed' | 'inconclusive';
  cases: Record<'passed' | 'failed' | 'skipped', number>;
  /** The names of the first cases that did not pass. */
  notPassed: string[];
  file: { name: string; sha256: string };
  uploadedBy: string;
  uploadedAt: number;
};

export const requirementLimits = { perProduct: 1_000, perCustomer: 200, tests: 10 } as const;
