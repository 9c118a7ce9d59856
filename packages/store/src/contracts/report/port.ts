import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import type { ClockFigure } from '@perennial/domain/contracts/attainment/rules';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { ClockKind } from '@perennial/domain/contracts/sla/policy/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';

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
