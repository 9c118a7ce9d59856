/** The annual review of a contract year, and the renewal that it proposes. Money is in minor units, instants are epoch ms. */

import type { FeeAdjustment } from '@perennial/domain/billing/fee/rules';
import type { Attainment } from '@perennial/domain/contracts/attainment/rules';
import type { LevelTerms } from '@perennial/domain/contracts/contract/rules';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import type { Entitlement, ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type {
  ActionFact,
  Figure,
  QuarterFacts,
  QuarterNames,
} from '@perennial/domain/contracts/quarterly-report/rules';
import type { Target } from '@perennial/domain/contracts/sla/policy/rules';
import type { Corrects } from '@perennial/domain/customers/correction/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { Preset } from '@perennial/domain/platform/approval/rules';
import type { DateRange } from '@perennial/domain/time/rules';
import type { CauseCategory } from '../../prevention/problem/rules.ts';
import type { Obligation } from '../contract-year/rules.ts';

export const annualReviewSubject = 'annualreview';

/** Changes to the SLA that would otherwise apply next year. They take effect in this order. */
export type Scenario = {
  /** The name of a phase whose targets apply to every module. */
  wholeSystem?: string | undefined;
  /** Scales every target: 50 halves them. */
  targetPercent?: number | undefined;
  roundTheClock?: boolean | undefined;
  /** Sets a target, or adds one. */
  targets?: { level: Level; clock: string; target: Target }[] | undefined;
};

export type Replay = {
  due: number;
  met: number;
  /** Null if nothing was due. */
  pct: number | null;
  /** For the breaches of tickets, within the caps and before any waiver. */
  credits: number;
  attainment: Attainment[];
};

/** `modules` is absent for the targets of all the others. */
export type TargetLine = Pick<LevelTerms['clocks'][number], 'target' | 'hours'> & {
  level: Level;
  clock: string;
  modules?: string[] | undefined;
};

export type WhatIf = Replay & { targets: TargetLine[] };

export type OptionInput = Scenario & { name: string; feeChangePct: number };

/** The first option has no name and keeps the SLA. */
export type RenewalOption = WhatIf & {
  name?: string | undefined;
  scenario: Scenario;
  feeChangePct: number;
  fee?: number | undefined;
  /** Only the basis of the other options: the vendor does not offer it. */
  isWithheld?: true;
};

export type Benefit = { what: string; amount: number; assumption: string };
export type PlannedAction = { what: string; owner: string; dueOn: string };

/** What the vendor adds to the facts. */
export type ReviewInput = {
  summary?: string | undefined;
  downtimeCostPerHour?: number | undefined;
  benefits: Benefit[];
  plan: PlannedAction[];
  options: OptionInput[];
  nextFee?: number | undefined;
  offerCurrent?: boolean | undefined;
};

export type Measure = Omit<Figure, 'evidence'>;

export type PeriodFigures = {
  name: string;
  figures: Measure[];
  /** Null: not measured. */
  availabilityPct: number | null;
  /** Of `availabilityPct`. Absent from reports of store format 6. */
  coverage?: Coverage;
  unknownMs: number;
  credits: number;
};

export const periodMetrics: readonly MetricId[] = [
  'tickets-opened',
  'sla-attainment',
  'first-response-time',
  'resolution-time',
];

export type ServiceLine = {
  service: ServiceKey;
  included?: boolean | undefined;
  unit?: Entitlement['unit'] | undefined;
  promised?: number | undefined;
  used: number;
  billed: number;
  /** The part of `used` that is from the opening position. */
  entered?: number;
  rate?: number | undefined;
  obligations: Pick<Obligation, 'kind' | 'site' | 'dueOn' | 'state' | 'late'>[];
  /** The newest `reviewLimits.evidence` of `evidenceCount`. */
  evidence: Pick<Evidence, 'id' | 'title' | 'at' | 'basis' | 'link' | 'demo'>[];
  evidenceCount: number;
};

export const valueKinds = [
  'fee',
  'billed',
  'extras',
  'credits',
  'services',
  'downtime',
  'recommendations',
] as const;

/** `amount` is absent if the data or the assumption for it is. */
export type ValueLine = { kind: (typeof valueKinds)[number]; amount?: number | undefined };

export type CostBenefit = {
  costs: ValueLine[];
  benefits: (ValueLine | Benefit)[];
  cost: number;
  benefit: number;
  downtime?: { costPerHour: number; allowedMs: number; downMs: number } | undefined;
};

export type RootCause = {
  no: string;
  title: string;
  incidents: number;
  category?: CauseCategory | undefined;
  statement?: string | undefined;
  actions: { what: string; done: boolean }[];
  effect?: 'effective' | 'recurred' | 'inconclusive' | undefined;
};

type Answers = { invited: number; answered: number; responsePct: number | null; mean: number | null };

export type Satisfaction = Answers & { surveys: (Answers & { no: string; openedAt: number })[] };

export type AnnualReport = {
  corrects?: Corrects | undefined;
  v: 1;
  contract: QuarterFacts['contract'];
  year: DateRange & { id: string };
  /** The data is as of this instant: the year's end, unless the report was made before it. */
  until: number;
  isFinal: boolean;
  /** It contains a demo's generated history. */
  demo: boolean;
  currency: string;
  names: QuarterNames;
  summary?: string | undefined;
  services: ServiceLine[];
  whole: PeriodFigures;
  quarters: PeriodFigures[];
  attainment: Attainment[];
  availabilityTarget?: number | undefined;
  satisfaction: Satisfaction;
  /** The satisfaction figure includes the surveys. Absent from the reviews of earlier releases. */
  countsSurveys?: true;
  problems: RootCause[];
  value: CostBenefit;
  unmeasured?: QuarterFacts['unmeasured'];
  /** Absent from the reviews of earlier releases, as is `outages`. */
  workDone?: QuarterFacts['workDone'];
  outages?: number;
  concessions?: QuarterFacts['concessions'];
  untracked?: QuarterFacts['untracked'];
  counterparts: { module: string; vendor: string; customer: string }[];
  /** The improvement actions that were open at some time in the year. */
  actions: ActionFact[];
  plan: (PlannedAction & { ownerName: string })[];
  renewal: DateRange & {
    /** The term goes on, so the proposal amends this contract. */
    isAmendment: boolean;
    /** Absent if the contract has no formula. */
    feeAdjustment?: FeeAdjustment | undefined;
    /** The contract version that would be in force on `from`. */
    version?: number | undefined;
    /** Credits that are deducted from the next fee. */
    carriedCredits?: number | undefined;
    actual: Replay;
    options: RenewalOption[];
  };
};

export const reviewStates = [
  'awaitingSignature',
  'returned',
  'signed',
  'accepting',
  'accepted',
  'declined',
] as const;

export type Signer = {
  name: string;
  role: string;
  at: number;
  id: string;
  preset?: Preset | undefined;
  authentication?: string | undefined;
};

export type AnnualReview = {
  tenant: string;
  customer: string;
  /** Such as `AR-1001`. */
  no: string;
  /** The contract year's id. */
  year: string;
  contract: string;
  state: (typeof reviewStates)[number];
  input: ReviewInput;
  /** An `AnnualReport` as canonical JSON, and its SHA-256. */
  text: string;
  hash: string;
  approval?: string | undefined;
  signers: Signer[];
  /** Why it was returned, or why the proposal was not accepted. */
  remark?: string | undefined;
  /** `option` counts from 1. `renewal` is the number of its offer, and the rest is that offer's. */
  choice?:
    | {
        option: number;
        renewal?: string;
        approval?: string | undefined;
        signer?: Omit<Signer, 'id'> | undefined;
      }
    | undefined;
  decidedAt?: number | undefined;
  /** It proposes no renewal, or the proposal was withdrawn. */
  hasNoOffer?: true;
  /** Next year's contract, as a file that can be applied. */
  draft?: Record<string, unknown> | undefined;
  /** The contract that the acceptance created or amended. */
  next?: string | undefined;
  openedAt: number;
  rev: number;
};

export const reviewLimits = { evidence: 40, problems: 100, options: 3, daysAhead: 120 } as const;

export const reportOf = ({ text }: Pick<AnnualReview, 'text'>): AnnualReport => JSON.parse(text);

/** The options that the customer can choose. `option` counts from 1, and includes a withheld one. */
export const offeredOptions = <Option extends { isWithheld?: boolean | undefined }>(
  options: readonly Option[],
): (Option & { option: number })[] =>
  options.map((one, i) => ({ ...one, option: i + 1 })).filter(({ isWithheld }) => !isWithheld);

/** The year in the form that it shares with a quarter. */
export const reportedYear = (report: AnnualReport) => ({
  ...report,
  figures: report.whole.figures,
  outages: report.outages,
  credited: report.whole.credits,
  feeAdjustment: report.renewal.feeAdjustment,
});
