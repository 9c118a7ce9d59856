/** Ticket rules (自动规则): when a ticket opens or changes and meets the conditions, assign it, tag it or notify staff. */
import type { EventKind } from '../notice/rules.ts';
import type { FieldFilter } from '../request-type/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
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
  /** In the title, the description or a custom field, ignoring case. */
  keywords?: string[];
  field?: FieldFilter;
  unassigned?: boolean;
};

export type TicketRule = {
  no: string;
  name: string;
  on: (typeof ruleTriggers)[number][];
  conditions: RuleConditions;
  actions: { assignee?: string; group?: string; tags?: string[]; notify?: string[] };
  active: boolean;
};

const anyOf = (wanted: readonly string[] | undefined, ...values: (string | undefined)[]): boolean =>
  wanted?.some((one) => values.includes(one)) ?? true;

const folded = (text: string): string => text.normalize('NFKC').toLowerCase();

const hasKeyword = ({ title, description, fields = [] }: TicketRecord, keywords: string[]): boolean => {
  const text = folded([title, description, ...fields.map((one) => one.text)].join('\n'));
  return keywords.some((word) => text.includes(folded(word)));
};

export const meetsConditions = (
  ticket: TicketRecord,
  { field, keywords, ...wanted }: RuleConditions,
): boolean =>
  anyOf(wanted.types, ticket.type) &&
  anyOf(wanted.levels, ticket.level) &&
  anyOf(wanted.channels, ticket.channel) &&
  anyOf(wanted.customers, ticket.customer) &&
  anyOf(wanted.modules, ticket.module) &&
  anyOf(wanted.requestTypes, ticket.requestType?.no) &&
  anyOf(wanted.tags, ...(ticket.tags ?? [])) &&
  (!wanted.unassigned || ticket.assignee === undefined) &&
  (!field || (ticket.fields ?? []).some(({ key, text }) => key === field.key && text === field.text)) &&
  (!keywords || hasKeyword(ticket, keywords));
