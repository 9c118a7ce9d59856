/**
 * What a contract promises: as it is stored, and the part of it that travels with a ticket.
 * Dates are YYYY-MM-DD in the contract's time zone and both ends count; durations are ms, money minor units.
 */

import type { FeeFormula } from '../../billing/fee/rules.ts';
import type { Money } from '../../billing/money/rules.ts';
import type { FaultClass, Impact, Level, TicketType, Urgency } from '../../desk/ticket/rules.ts';
import type { PolicyId } from '../../platform/approval/rules.ts';
import type { Audience, NoticeChannel, NoticeTable } from '../../platform/notice/rules.ts';
import type { AvailabilityTerms } from '../../prevention/availability/rules.ts';
import type { NoticePromiseOf } from '../change-notice/rules.ts';
import type { CreditTerms } from '../credit/rules.ts';
import type { ServiceClause, ServiceKey } from '../entitlement/rules.ts';
import type { ObligationsClause } from '../obligation/rules.ts';
import type { ClockPolicy, Hours } from '../sla/policy/rules.ts';

/** Hours as a contract names them: the version of a calendar is pinned when the contract is applied. */
export type HoursRef =
  Exclude<Hours, { kind: 'calendar' }> | { kind: 'calendar'; id: string; version?: number };

export type ClockPolicyOf<H> = Omit<ClockPolicy, 'hours'> & { hours: H };

export type LevelTermsOf<H> = {
  clocks: ClockPolicyOf<H>[];
  /** Longest time between two public updates; absent means no reminder at this level. */
  updateEveryMs?: number;
};

export type LevelTerms = { clocks: ClockPolicy[]; updateEveryMs?: number };

export type ByLevel<T> = { P1: T; P2: T; P3: T; P4?: T };

export const mapLevels = <A, B>(
  { P1, P2, P3, P4 }: ByLevel<A>,
  map: (terms: A, level: Level) => B,
): ByLevel<B> => ({
  P1: map(P1, 'P1'),
  P2: map(P2, 'P2'),
  P3: map(P3, 'P3'),
  ...(P4 !== undefined && { P4: map(P4, 'P4') }),
});

/** A P4 ticket has the targets of P3 once an amendment has removed its level. */
export const termsOfLevel = <T>({ levels }: { levels: ByLevel<T> }, level: Level): T =>
  levels[level] ?? levels.P3;

export const offeredLevel = ({ levels }: { levels: ByLevel<unknown> }, level: Level): Level =>
  levels[level] ? level : 'P3';

export type Tier = 'standard' | 'premium';

/** A stage of a staged SLA 分阶段. Levels it does not name keep the contract's base promises. */
export type PhaseOf<H> = {
  name: string;
  nameZh?: string;
  from: string;
  to: string;
  modules: 'all' | string[];
  /** Absent means every tier. */
  tiers?: Tier[];
  levels: Partial<Record<Level, LevelTermsOf<H>>>;
};

/** Who answers for a module on both sides 责任方、对口人员; `*` stands for every module without a row of its own. */
export type Counterpart = {
  module: string;
  vendor: { person: string };
  customer: { name: string; email?: string; phone?: string };
  /** Who is called when nothing has happened for so long, ascending. */
  escalation: { to: { person: string } | { role: string }; afterMs: number }[];
};

export const instalmentPeriods = ['year', 'half-year', 'quarter', 'month', 'once'] as const;
export type InstalmentPeriod = (typeof instalmentPeriods)[number];

/** A dated share of one contract year's fee, in thousandths of a percent. */
export type PaymentShare = { on: string; milliPct: number };

export const reminderIntervals = ['week', 'month', 'quarter', 'half-year', 'year'] as const;

/** A clause that is kept as text. Nothing checks whether it is fulfilled. */
export type OtherClause = {
  title: string;
  text: string;
  /** First due `on` that day, and then at each interval until the term ends. */
  reminder?: { on: string; every?: (typeof reminderIntervals)[number] };
};

export const serviceTerms = ['services', 'sla', 'obligations'] as const;
export type ServiceTerm = (typeof serviceTerms)[number];

export type ContractOf<H> = {
  id: string;
  customer: string;
  /** Absent means every site of the customer that no other contract in force names. */
  sites?: string[];
  title?: string;
  titleZh?: string;
  from: string;
  to: string;
  timeZone: string;
  /** Whether months, quarters and years run from `from` (the default) or follow the calendar. */
  periods?: 'contract' | 'calendar';
  /** Of one year. */
  annualFee?: Money;
  /** The fee is due on the first day of each such period, or `once` for the whole term. Default: `year`. */
  instalments?: InstalmentPeriod;
  /** Replaces `instalments` in each contract year that has shares. See `sharesOfYear`. */
  paymentSchedule?: PaymentShare[];
  /** Added to fees and overage. */
  tax?: { milliPct: number };
  /** Days from a charge to its due date. */
  paymentDays?: number;
  /** Commercial agreements need a signature, not a mailed code. */
  signaturesOnly?: boolean;
  /**
   * The terms that nobody has entered; read it with `isEntered`. With `services` that field is absent, with `sla` the
   * `levels` are the vendor's own targets, and with `obligations` no work is due by default.
   */
  unentered?: ServiceTerm[];
  /** Impact x urgency -> level. */
  matrix: Record<Impact, Record<Urgency, Level>>;
  /** What holds wherever no phase does. */
  levels: ByLevel<LevelTermsOf<H>>;
  phases?: PhaseOf<H>[];
  /**
   * Where a fix waits to be approved before it is applied: by signatures under the named policy, or without one by the
   * lead's command.
   */
  approval: { classes: FaultClass[]; types: TicketType[]; policy?: PolicyId };
  /** Silence of the customer after which a resolved ticket closes by itself. */
  autoCloseAfterMs: number;
  /** How long a closed ticket may still be reopened. */
  reopenWithinMs: number;
  /** Replaces single rows of the default notice table. */
  notices?: Partial<NoticeTable>;
  services?: Record<ServiceKey, ServiceClause<H>>;
  /** For each production site. */
  availability?: AvailabilityTerms;
  credits?: CreditTerms;
  /** How next year's fee follows from the figures of the reports. */
  feeAdjustment?: FeeFormula;
  counterparts?: Counterpart[];
  /** How long ahead changes are told 变更预告. */
  changeNotice?: NoticePromiseOf<H>;
  /** The targets of drills, as durations such as `15m`. */
  recovery?: { rpo: string; rto: string };
  obligations?: ObligationsClause;
  otherClauses?: OtherClause[];
};

/** Checked, its calendars not yet pinned to a version. */
export type ContractDraft = ContractOf<HoursRef>;

/** One immutable version; `id` is unique per tenant, a change makes the next version. */
export type Contract = ContractOf<Hours> & { version: number };

/** The part of a contract that travels with a ticket: a ticket keeps the terms it was opened under. */
export type ContractTerms = Pick<
  Contract,
  'version' | 'timeZone' | 'matrix' | 'approval' | 'autoCloseAfterMs' | 'reopenWithinMs' | 'notices'
> & {
  contract: string;
  /** Name of the phase whose promises these are; absent where the base promises hold. */
  phase?: string;
  levels: ByLevel<LevelTerms>;
  /** The levels are the vendor's own targets, which are not agreed with the customer. */
  ownTargets?: true;
};

export type { Audience, NoticeChannel };
