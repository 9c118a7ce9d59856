/**
 * The quarterly report 季度评估报告: the facts frozen at a period's end, and what is reckoned from them. Instants are epoch ms,
 * money minor units, so that the same facts are the same text.
 */

import type { FeeAdjustment, FeeFormula } from '../../billing/fee/rules.ts';
import type { Money } from '../../billing/money/rules.ts';
import type { Corrects } from '../../customers/correction/rules.ts';
import type { ChangeRecord } from '../../delivery/change/rules.ts';
import type { FaultClass, Level, TicketChannel, TicketType } from '../../desk/ticket/rules.ts';
import type { Mark, Oversight, Review } from '../../platform/oversight/rules.ts';
import type { Attainment, Kept, Outcome } from '../attainment/rules.ts';
import type { ConcessionFact } from '../concession/rules.ts';
import type { Contract } from '../contract/rules.ts';
import type { Coverage } from '../coverage/rules.ts';
import type { CreditState } from '../credit/rules.ts';
import type { Entitlement, ServiceKey } from '../entitlement/rules.ts';
import type { MetricId, Share, Spread, Words } from '../metrics/rules.ts';
import type { Unmeasured } from '../opening/rules.ts';
import type { ClockKind } from '../sla/policy/rules.ts';
import type { WorkDone, WorkTicket } from '../work-done/rules.ts';
import type { Prevention } from './prevention/rules.ts';

/** Instants are epoch ms, spans ms. */
export type TicketFact = {
  no: string;
  type: TicketType;
  module: string;
  level: Level;
  group?: string;
  class?: FaultClass;
  channel?: TicketChannel;
  openedAt: number;
  /** It was reported in another system, and `openedAt` is the time of its import. */
  imported?: true;
  respondedAt?: number;
  /** In their order; one that did not hold says when it was reopened. */
  solutions: { at: number; reopenedAt?: number; answered?: true }[];
  cancelledAt?: number;
  /** How content the customer was with the solution that holds, 1 to 5. */
  rated?: { at: number; value: number };
  /** Up to the last solution: on the customer, and with a solution that did not hold. */
  waitedMs: number;
  /** Messages of the customer before the first solution. */
  asked: number;
  /** What oversight looks at. */
  marks?: Mark[];
  /** What it has used of a service. */
  drawn?: DrawFact;
};

/** `units` as the service is counted, ms for hours; `rate`: minor units for an hour, a day or an item. */
export type DrawFact = { service: ServiceKey; unit: Entitlement['unit']; units: number; rate?: number };

/** A promise to the customer that was due in the period. */
export type PromiseFact = {
  ticket: string;
  module: string;
  group?: string;
  level: Level;
  kind: ClockKind;
  clock: string;
  outcome: Outcome;
  dueAt: number | null;
  /** Counted time beyond the due instant. */
  overrunMs: number;
};

/** A customer's score from 1 to 5. `id` is the number of a ticket or survey. */
export type Score = { id: string; at: number; value: number; module?: string; level?: Level };

export type CreditFact = {
  id: string;
  ticket: string;
  clause: string;
  state: CreditState;
  amount: number;
  currency: string;
};

/** Of one service, in its own period; units as the service is counted: ms for hours. */
export type UseFact = {
  service: ServiceKey;
  unit: Entitlement['unit'];
  period: string;
  limit: number | null;
  reserved: number;
  drawn: number;
  billed: number;
};

/** A change that ended, or was rolled back, in the period. */
export type ChangeFact = Pick<ChangeRecord, 'no' | 'state' | 'risk'> & {
  /** When it was opened; the upgrade of a site, when its plan was signed. Absent from facts of before it was told. */
  askedAt?: number;
  endedAt?: number;
  rollback?: { at: number; result: 'equal' | 'different' | 'unknown' };
};

/** What ids are called, as `module/inventory`; of people none, whose names may have to be erased. */
export type QuarterNames = { [id: string]: Words };

/** An improvement action that was open in the period, as it was when the facts were gathered. */
export type ActionFact = {
  no: string;
  what: string;
  because?: string;
  dueOn: string;
  state: 'open' | 'done' | 'dropped';
  outcome?: string;
  openedAt: number;
  owner: { id: string; name: string };
};

export type QuarterFacts = {
  corrects?: Corrects;
  unmeasured?: Unmeasured | undefined;
  /** Absent from the reports of earlier releases. */
  workDone?: WorkDone | undefined;
  /** The imported and uncovered tickets. They are counted like `tickets`, but have no measured times. */
  untimed?: WorkTicket[] | undefined;
  v: 1;
  contract: Pick<Contract, 'id' | 'version' | 'customer' | 'timeZone' | 'unentered'> & {
    title?: string;
    titleZh?: string;
    annualFee?: Money;
    feeAdjustment?: FeeFormula;
  };
  period: { name: string; from: number; to: number };
  /** Up to which instant things are told: the period's end, or earlier for an interim report. */
  until: number;
  /** For the period's days, at the fees then in force. Absent from facts that store format 6 sealed, as is `work`. */
  fee?: number;
  /** The work with a rate that was finished in the period. Units are negative where work was taken back. */
  work?: (DrawFact & { id: string; at: number })[];
  tickets: TicketFact[];
  /** Absent from the facts of earlier releases, which counted only the tickets' `rated`. */
  ratings?: Score[];
  promises: PromiseFact[];
  credits: CreditFact[];
  use: UseFact[];
  changes: ChangeFact[];
  names?: QuarterNames;
  actions?: ActionFact[];
  reviews?: Review[];
  prevention?: Prevention | undefined;
  /** The signed changes to the past that concern the period. Absent if there are none. */
  concessions?: ConcessionFact[];
  /** The clauses that the contract keeps as text. */
  untracked?: { title: string; text: string }[];
  /** How many of the customer's approvals were requested under the small-team preset. Absent if none. */
  smallTeamApprovals?: number;
};

/**
 * `nothing-due`: there was nothing to measure, which is neither good nor bad. `not-measured`: no data is kept of it yet.
 */
export type Missing = 'nothing-due' | 'not-measured';

/** One figure of the report; the dictionary says what it means. */
export type Figure = {
  metric: MetricId;
  value: number | null;
  missing?: Missing;
  /** Absent if the records cover the whole period. */
  coverage?: Coverage;
  /** What a percentage is a share of. */
  of?: { part: number; whole: number };
  /** Of durations: `value` is their mean. */
  spread?: Spread;
  /** Of money. */
  currency?: string;
  /** Numbers of the tickets, changes or credits it is made of, ascending; of a percentage, those of the whole. */
  evidence: string[];
};

/**
 * One record behind a figure, and what it adds to it: `counts` says whether it is in the part of a percentage, `amount` is ms
 * or minor units. The rest says what the record is.
 */
export type EvidenceRow = {
  id: string;
  /** What places it in the period. */
  at?: number;
  module?: string;
  level?: Level;
  class?: FaultClass | 'unclassified';
  channel?: TicketChannel;
  clock?: string;
  clause?: string;
  service?: ServiceKey;
  answered?: true;
  counts?: boolean;
  amount?: number;
};

export const keptBy = ['month', 'level', 'module', 'group'] as const;
export type KeptBy = (typeof keptBy)[number];

/** What a service was worth by the contract's own rate. */
export type WorthLine = Omit<DrawFact, 'rate'> & { rate: number; amount: number };

export type QuarterlyReport = Pick<
  QuarterFacts,
  'corrects' | 'smallTeamApprovals' | 'unmeasured' | 'workDone'
> & {
  v: 1;
  contract: QuarterFacts['contract'];
  period: QuarterFacts['period'];
  until: number;
  /** False for a report of a period that goes on. */
  final: boolean;
  figures: Figure[];
  attainment: Attainment[];
  /** Absent, as all that may be, from reports that were sealed before it was told. */
  kept?: Record<KeptBy, Kept[]>;
  faults: { byClass: Share<FaultClass | 'unclassified'>[]; byModule: Share[] };
  /** The tickets opened in the period. Absent if there are none, and from reports of earlier releases. */
  byChannel?: Share<TicketChannel>[];
  /** How many of the resolved tickets were answered, with no fix or verification. Absent if none. */
  answered?: number;
  breaches: PromiseFact[];
  credits: CreditFact[];
  use: UseFact[];
  /** Services used at list price, against the fee for the period. */
  worth?: { lines: WorthLine[]; total: number; fee?: number };
  names?: QuarterNames;
  /** By due day. */
  actions?: (ActionFact & { overdue: boolean })[];
  oversight?: Oversight;
  /** Absent where no preventive work was recorded. */
  prevention?: Prevention;
  concessions?: ConcessionFact[];
  /** The clauses that the contract keeps as text. */
  untracked?: { title: string; text: string }[];
  /** Absent where the contract has no formula. */
  feeAdjustment?: FeeAdjustment;
};
