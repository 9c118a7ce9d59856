/**
 * A contract year: its calendar of obligations, and the evidence that completes them.
 * Dates are YYYY-MM-DD in the contract's time zone, and both ends of a range count. Instants are epoch ms.
 */

import type { DateRange } from '../../time/rules.ts';
import type { ServiceKey } from '../entitlement/rules.ts';

export const obligationKinds = [
  'version-plan',
  'health-check',
  'drill',
  'security-review',
  'training',
  'document-review',
  'assessment',
  'survey',
  'quarterly-report',
  'annual-review',
  'renewal',
] as const;
export type ObligationKind = (typeof obligationKinds)[number];

export const serviceOfKind: Record<ObligationKind, ServiceKey> = {
  'version-plan': 'maintenance',
  'health-check': 'operations',
  'drill': 'security',
  'security-review': 'security',
  'training': 'training',
  'document-review': 'compliance',
  'assessment': 'consulting',
  'survey': 'improvement',
  'quarterly-report': 'improvement',
  'annual-review': 'improvement',
  'renewal': 'improvement',
};

/** `recorded`: a record reached its final state, and the audit log says when. `entered`: stated in the opening position. */
export const evidenceBases = ['signed', 'measured', 'recorded', 'entered'] as const;

/** A dated fact that shows that a service was delivered. The customer sees all of it. */
export type Evidence = {
  /** Stable, and unique among all sources: `{type}/{number}`, such as `drill/DR-1001`. */
  id: string;
  service: ServiceKey;
  /** The kind of obligation that it can complete. It completes at most one. */
  kind?: ObligationKind | undefined;
  basis: (typeof evidenceBases)[number];
  /** When it became a fact: the time of the signature or measurement. */
  at: number;
  /** An instant in the period that it is for, if that may differ from `at`: a report is signed after its quarter. */
  about?: number | undefined;
  /** An obligation of one site is completed only by that site's evidence. */
  site?: string | undefined;
  title: { zh: string; en: string };
  /** A console path, such as `/health-checks/HC-1001`. */
  link: string;
  /** Part of a demo's generated history. Set by the contract year, not by sources. */
  demo?: true | undefined;
};

export const frequencies = ['month', 'quarter', 'half-year', 'year', 'never'] as const;
export type Frequency = (typeof frequencies)[number];

/** `dates` are YYYY-MM-DD, or MM-DD for every year. */
export type KindClause = {
  every?: Frequency | undefined;
  dates?: string[] | undefined;
  owner?: string | undefined;
};

/** The contract's `obligations` section. Whatever it leaves out has a default. */
export type ObligationsClause = {
  owner?: string | undefined;
  escalateTo?: string | undefined;
  remindDaysBefore?: number[] | undefined;
  escalateAfterDays?: number | undefined;
  schedule?: Partial<Record<ObligationKind, KindClause>> | undefined;
};

/** Evidence from `from` on counts for it. `to` ends the period that it is for, and `dueOn` may differ from that. */
export type PlannedObligation = DateRange & {
  /** `{kind}.{from}` or `{kind}.{site}.{from}` */
  id: string;
  kind: ObligationKind;
  site?: string | undefined;
  dueOn: string;
  /** Absent: the team leads. */
  owner?: string | undefined;
  /** A Schedule or job already starts and escalates this work, so the year sends nothing about it. */
  observed?: true | undefined;
};

export const yearId = (contract: string, { from }: Pick<DateRange, 'from'>): string =>
  `${contract}.${from.slice(0, 4)}`;

export const contractOfYear = (id: string): string => id.replace(/\.\d{4}$/, '');
