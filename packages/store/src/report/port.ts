import type { Period } from '@perennial/domain/attainment/in-period';
import type { ClockFigure, PromiseCount } from '@perennial/domain/attainment/rules';
import type { Contract } from '@perennial/domain/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ClockKind } from '@perennial/domain/sla/policy/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Level, TicketStateName } from '@perennial/domain/ticket/rules';
import type { Rating } from '@perennial/domain/ticket/satisfaction';

/** Tickets opened in [from, to), epoch ms. */
export type FigureRange = {
  from: number;
  to: number;
  level?: Level;
  kind?: ClockKind;
  customer?: string;
  module?: string;
};

/** What a report of a contract needs of one ticket. */
export type TicketStory = Pick<
  TicketRecord,
  | 'tenant'
  | 'no'
  | 'number'
  | 'customer'
  | 'site'
  | 'module'
  | 'sources'
  | 'refiledFrom'
  | 'enteredAt'
  | 'type'
  | 'level'
  | 'group'
  | 'title'
  | 'run'
  | 'contract'
  | 'openedAt'
  | 'updatedAt'
  | 'clocks'
>;

/** As things are at `now`, where a promise without a due instant belongs. */
export type StoryRange = { contract: Pick<Contract, 'id' | 'customer'>; period: Period; now: number };

/** `bounds`: ascending instants, epoch ms; what was due between the first and the last of them is counted. */
export type DueRange = { bounds: readonly number[]; now: number };

/** Promises to a customer that were kept, or broken; `span`: due between which two bounds, from 0. */
export type DueCount = Pick<ClockFigure, 'customer' | 'module' | 'group' | 'level'> & {
  isMet: boolean;
  span: number;
  count: number;
};

export interface ReportRepository {
  /** A customer gets `sla` clocks only. */
  clockFigures(scope: Scope, range: FigureRange): Promise<ClockFigure[]>;
  /** The same promises, counted: whoever needs no single ticket gets a year at once. */
  promiseCounts(scope: Scope, range: FigureRange): Promise<PromiseCount[]>;
  /**
   * The contract's tickets that a period is about: opened before its end, and changed since it began or with a promise due
   * in it; by number. A customer gets `sla` clocks only.
   */
  stories(scope: Scope, range: StoryRange): Promise<TicketStory[]>;
  /** Of all contracts, without those that are not decided yet. */
  dueCounts(scope: Scope, range: DueRange): Promise<DueCount[]>;
  /** The scores that customers gave in the period, under any contract. Every satisfaction figure is made of these. */
  ratings(scope: Scope, period: Period): Promise<Rating[]>;
  /** Counts per state and level of the open tickets. */
  openCounts(scope: Scope): Promise<{ state: TicketStateName; level: Level; count: number }[]>;
}
