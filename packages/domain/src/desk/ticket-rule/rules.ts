/** Ticket rules (自动规则): when a ticket opens or changes and meets the conditions, assign it, tag it or notify staff. */
import type { EventKind } from '../../platform/notice/rules.ts';
import type { FieldFilter } from '../request-type/rules.ts';
import type { Level, TicketChannel, TicketType } from '../ticket/rules.ts';

export const ruleLimits = { rules: 50, listEntries: 20, actionsPerTicket: 100, previewTickets: 500 } as const;

/** Notes are not among them, so a notification never triggers a rule. */
export const ruleTriggers = [
  'opened',
  'message-received',
  'triaged',
  'releveled',
  'retyped',
  'fields-changed',
  'corrected',
  'assigned',
  'tagged',
  'held',
  'resolved',
  'reopened',
  'clock-warning',
  'clock-breached',
] as const satisfies EventKind[];

/** All given conditions must hold. A list holds if any of its entries does. */
export type RuleConditions = {
  types?: TicketType[];
  levels?: Level[];
  channels?: TicketChannel[];
  customers?: string[];
  modules?: string[];
  requestTypes?: string[];
  tags?: string[];
  /** Case and width are ignored. */
  keywords?: string[];
  field?: FieldFilter;
  unassigned?: boolean;
};

/** `event`: keywords, channels, tags and the field are read from the triggering event, if it has them. */
export const ruleSubjects = ['event', 'ticket'] as const;

type Matching = { subject: (typeof ruleSubjects)[number]; wholeWords: boolean };
export const newRuleMatching: Matching = { subject: 'event', wholeWords: true };

export type TicketRule = Matching & {
  no: string;
  name: string;
  on: (typeof ruleTriggers)[number][];
  conditions: RuleConditions;
  actions: { assignee?: string; group?: string; tags?: string[]; notify?: string[] };
  active: boolean;
};
