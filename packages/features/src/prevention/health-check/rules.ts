/** The periodic health check (巡检): a checklist that runs at each site of a contract, and its signed report. */

import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Preset } from '@perennial/domain/platform/approval/rules';
import type { Probe } from '@perennial/domain/prevention/probe/rules';
import type { Role } from '@perennial/domain/scope/rules';
import type { ResourceKind } from '../capacity/rules.ts';

export const itemKinds = [
  'availability',
  'response-time',
  'probe',
  'table-growth',
  'capacity',
  'backup-age',
  'certificate',
  'version-drift',
] as const;

export type ChecklistItem = {
  id: string;
  kind: (typeof itemKinds)[number];
  /** The built-in items have their own. */
  name?: { zh: string; en: string } | undefined;
  /** Of `probe` and `table-growth`. A query's rows are a number and what it is of, the deciding one first. */
  probe?: Probe | undefined;
  /** Of `capacity`. */
  resource?: ResourceKind | undefined;
  /** The item passes if its value is within these. */
  min?: number | undefined;
  max?: number | undefined;
  unit?: string | undefined;
};

export const intervals = ['week', 'month', 'quarter'] as const;

export type PlanSettings = {
  enabled: boolean;
  every: (typeof intervals)[number];
  /** Of the week (1 is Monday), of the month, or of the quarter's first month. */
  day: number;
  hour: number;
  /** A check whose report is not sent this long after it was due is missed. */
  graceDays: number;
  checklist: ChecklistItem[];
};

export type HealthCheckPlan = PlanSettings & {
  tenant: string;
  customer: string;
  /** The contract's. */
  id: string;
  timeZone: string;
  /** When the timetable last changed. Nothing was due before. */
  since: number;
  /** The due times of the missed checks, each escalated once. */
  missed: number[];
  openedAt: number;
  rev: number;
};

export const outcomes = ['passed', 'failed', 'inconclusive'] as const;
export type Outcome = (typeof outcomes)[number];

export const itemNotes = [
  'noMonitoring',
  'mostlyUnknown',
  'noValue',
  'probeFailed',
  'noConnection',
  'notSigned',
  'baseline',
  'noSamples',
  'stale',
  'collecting',
  'noLimit',
  'noTrend',
  'growing',
  'reaches',
  'full',
  'noBackup',
  'noHttps',
  'noVersionPlan',
  'nearlyFull',
  'sinceReset',
  'sinceCheck',
  'noJobHistory',
  'noStatements',
] as const;

export type ItemResult = Pick<ChecklistItem, 'id' | 'name' | 'min' | 'max' | 'unit'> & {
  outcome: Outcome;
  value?: number | undefined;
  note?: (typeof itemNotes)[number] | undefined;
  /** Of the notes `reaches` and `sinceCheck`. */
  date?: string | undefined;
  /** What the site answered. It is not translated. */
  evidence: string[];
  /** How much of the period the monitors measured. */
  coverage?: { observedMs: number; periodMs: number } | undefined;
  /** The statements' counters on that date, for the next check to subtract. */
  counters?: { date: string; statements: [id: string, calls: number, totalMs: number][] } | undefined;
  /** Bytes by table, for the next check to compare with. */
  sizes?: { table: string; bytes: number }[] | undefined;
};

export type SiteResult = { site: string; name: string; checkedAt: number; items: ItemResult[] };

export const actionKinds = ['ticket', 'improvement', 'tuning'] as const;

/** What is done about a finding. `no` is the ticket or improvement action. */
export type FindingAction = {
  site: string;
  item: string;
  kind: (typeof actionKinds)[number];
  no: string;
  /** Response times. `pending` until the second is recorded, or none is to be expected. */
  tuning?: { beforeMs: number; afterMs?: number | undefined; pending: boolean } | undefined;
};

export const healthCheckStates = ['running', 'awaitingSignature', 'sent', 'rejected'] as const;

export type HealthCheck = {
  tenant: string;
  customer: string;
  no: string;
  contract: string;
  /** `due/{instant}` or `request/{key}`. A repeat returns the same check. */
  key: string;
  state: (typeof healthCheckStates)[number];
  timeZone: string;
  customerName: string;
  /** Monitoring is judged from here until `openedAt`. */
  from: number;
  sites: string[];
  /** Only some of the contract's sites were asked for. */
  partial?: true;
  serviceRequest?: Metering['serviceRequest'];
  checklist: ChecklistItem[];
  results: SiteResult[];
  /** SHA-256 of the report, from the time when every site has a result. */
  hash?: string;
  approval?: string;
  signature?: {
    id: string;
    name: string;
    at: number;
    reason?: string | undefined;
    role?: Role;
    preset?: Preset | undefined;
  };
  /** The role that signs the report. Default: an engineer. */
  reviewer?: (typeof reviewerRoles)[number] | undefined;
  /** The customer, once the report is sent. */
  sentTo?: string;
  actions: FindingAction[];
  openedAt: number;
  rev: number;
};

export const reviewerRoles = ['engineer', 'qa', 'lead', 'project-manager'] as const;

export const healthCheckSubject = 'healthcheck';

export const countOutcomes = (results: readonly SiteResult[]): Record<Outcome, number> => {
  const count = (outcome: Outcome): number =>
    results.flatMap(({ items }) => items).filter((item) => item.outcome === outcome).length;
  return { passed: count('passed'), failed: count('failed'), inconclusive: count('inconclusive') };
};
