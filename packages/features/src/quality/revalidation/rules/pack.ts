/** A revalidation pack: the data that is hashed and signed. It has both languages, and nothing of another customer. */

import type { RiskClass } from '@perennial/domain/delivery/change/rules';
import type { Release } from '@perennial/domain/delivery/release/rules';
import type { EvidenceFile, PerformerRole } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteEvidence, SiteOutcome, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { ApprovalRecord, Preset } from '@perennial/domain/platform/approval/rules';
import type { Meaning } from '@perennial/domain/platform/signature/rules';
import type {
  Bilingual,
  RequirementSpec,
  RequirementTest,
  VendorResult,
} from '@perennial/domain/quality/requirement/rules';
import type { Role } from '@perennial/domain/scope/rules';
import type {
  Conclusion,
  deviationStates,
  Edition,
  ImpactReason,
  Note,
  Place,
  Protocol,
  Revalidation,
  TestRun,
  TestVerdict,
} from '../rules.ts';

export type PackFacts = {
  record: Revalidation;
  protocol: Protocol;
  plan: UpgradePlan;
  site: SiteUpgrade;
  evidence: SiteEvidence[];
  /** Those that the site gets, the planned one first. */
  releases: Release[];
  /** The customer's own tickets that they fix. */
  fixes: string[];
  /** The plan's reason may name its other customers. */
  isOwnPlan: boolean;
  approval: ApprovalRecord | undefined;
  waiver: ApprovalRecord | undefined;
  runs: TestRun[];
  vendorResults: VendorResult[];
  inForce: RequirementSpec[];
  /** The numbers of the site's revalidations of this version in earlier upgrades. */
  earlier: string[];
  moduleName: (id: string) => Bilingual;
  nameOf: (person: string) => string;
};

export type PackRun = {
  verdict: TestVerdict;
  observed: Bilingual;
  at: number;
  place: Place;
  /** Who reported or uploaded it. Absent: Perennial measured it. */
  by?: string | undefined;
  files?: EvidenceFile[] | undefined;
  /** It happened, and was not measured. */
  isEvent?: true;
  /** It tested an earlier installation, or the test has changed since. */
  isOutdated?: true;
};

export type TestOutcome = TestVerdict | 'missing';

export type PackTest = Pick<RequirementTest, 'kind' | 'expected' | 'writes'> & {
  id: string;
  hash: string;
  method: Bilingual;
  /** How a probe decides. */
  criterion?: Bilingual | undefined;
  /** Who may report a result. Absent where no report can replace the evidence. */
  role?: PerformerRole | undefined;
  runs: PackRun[];
  result: TestOutcome;
};

export type PackRequirement = Pick<RequirementSpec, 'key' | 'title' | 'module' | 'risk' | 'regulation'> & {
  reasons: ImpactReason[];
  tests: PackTest[];
  result: 'passed' | 'failed' | 'incomplete' | 'vendorOnly' | 'unaffected';
};

export type InstallationCheck = { id: string; title: Bilingual; expected: Bilingual; runs: PackRun[] };

export type Deviation = {
  /** Stays the same while results are added. */
  id: string;
  /** Set where it differs from the position in the pack. */
  number?: number;
  /** Of a requirement's test. */
  test?: string;
  title: Bilingual;
  run: PackRun;
  since: (typeof deviationStates)[number];
  outcomes: Note[];
};

export type Pack = Pick<
  Revalidation,
  'no' | 'upgrade' | 'customerName' | 'siteName' | 'timeZone' | 'product' | 'remark'
> & {
  format: 1;
  edition: number;
  earlierEditions: Pick<Edition, 'number' | 'conclusion' | 'signed' | 'ended'>[];
  waiver?: Pack['approval'];
  earlier: string[];
  protocol: Omit<Protocol, 'affected'>;
  approval?: {
    no: string;
    preset?: Preset | undefined;
    isEmergency: boolean;
    signatures: {
      by: { name: string };
      onBehalfOf?: { name: string };
      role: Role;
      meaning: Meaning;
      at: number;
    }[];
  };
  change: {
    risk: RiskClass;
    reason?: string | undefined;
    releases: Pick<Release, 'version' | 'title' | 'notes' | 'knownIssues'>[];
    fixes: string[];
  };
  installation: {
    outcome?: SiteOutcome | undefined;
    at?: number | undefined;
    version?: PackRun | undefined;
    /** `isVerified`: the file's hash was checked at the site. */
    artefacts: { name: string; sha256: string; isVerified: boolean }[];
    checks: InstallationCheck[];
  };
  requirements: PackRequirement[];
  deviations: Deviation[];
  /** What no requirement of the protocol covers. `later`: requirements that were added after the plan. */
  uncovered: Record<'modules' | 'customizations' | 'interfaces', Bilingual[]> & {
    later: Pick<RequirementSpec, 'key' | 'title' | 'risk'>[];
  };
  conclusion: Conclusion;
};

export const allTests = ({ requirements }: Pick<Pack, 'requirements'>): PackTest[] =>
  requirements.flatMap(({ tests }) => tests);

export const lacksResult = ({ result }: PackTest): boolean =>
  result === 'missing' || result === 'inconclusive';

/** The probes that may run at the site and have not passed. */
export const repeatableTests = (pack: Pack): string[] =>
  allTests(pack)
    .filter(({ kind, writes, result }) => kind === 'probe' && !writes && result !== 'passed')
    .map(({ id }) => id);

export const deviationNo = ({ number }: Deviation, index: number): string => `D${number ?? index + 1}`;

/** New deviations follow those that have a number. */
export const deviationOrder = (
  { deviationIds = [] }: Revalidation,
  deviations: readonly Deviation[],
): string[] => [...new Set([...deviationIds, ...deviations.map(({ id }) => id)])];

/** The protocol assessed requirements, and found that the release affects none. */
export const affectsNone = ({ requirements }: Pick<Pack, 'requirements'>): boolean =>
  requirements.length > 0 && requirements.every(({ result }) => result === 'unaffected');

export const isOpenDeviation = ({ outcomes, run }: Deviation): boolean =>
  outcomes.length === 0 && !run.isEvent;

export const evidenceFiles = (pack: Pack): EvidenceFile[] => {
  const runs = [...allTests(pack), ...pack.installation.checks].flatMap((one) => one.runs);
  const files = [...runs, ...pack.deviations.map(({ run }) => run)].flatMap((run) => run.files ?? []);
  return [...new Map(files.map((file) => [file.sha256, file])).values()];
};

/** When the latest installation of the release began. */
export const installedAt = ({ stages }: SiteUpgrade): number | undefined =>
  stages.findLast(({ stage }) => stage === 'apply')?.startedAt;
