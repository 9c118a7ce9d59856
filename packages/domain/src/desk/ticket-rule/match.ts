import type { TicketEvent } from '../../platform/audit/rules.ts';
import { escapeRegExp } from '../../text/escape-regexp.ts';
import { fieldPattern } from '../request-type/match.ts';
import type { FieldValue, RequestType } from '../request-type/rules.ts';
import type { Correction } from '../ticket/commands/rules.ts';
import { attachmentsOf } from '../ticket/message/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
import { exchangeKinds, wordsIn } from '../ticket/turn/rules.ts';
import type { TicketRule } from './rules.ts';

type Test = Pick<TicketRule, 'conditions' | 'subject' | 'wholeWords'>;
type Content = {
  texts: string[];
  channel: string;
  module: string | undefined;
  tags: string[];
  fields: FieldValue[];
};

const anyOf = (wanted: readonly string[] | undefined, ...values: (string | undefined)[]): boolean =>
  wanted?.some((one) => values.includes(one)) ?? true;

const folded = (text: string): string => text.normalize('NFKC').toLowerCase();

/** Chinese has no spaces, so only a Latin letter continues a Latin word, and only a digit a number. */
const wordPattern = (word: string): RegExp => {
  const inside = String.raw`(?<=\p{sc=Latin})\p{sc=Latin}|(?<=\d)\d`;
  return new RegExp(`(?!${inside})${escapeRegExp(word)}(?!${inside})`, 'u');
};

const hasKeyword = (texts: string[], keywords: string[], wholeWords: boolean): boolean => {
  const text = folded(texts.join('\n'));
  return keywords
    .map(folded)
    .some((word) => (wholeWords ? wordPattern(word).test(text) : text.includes(word)));
};

const ofTicket = ({
  title,
  description,
  channel,
  module,
  tags = [],
  fields = [],
}: TicketRecord): Content => ({
  texts: [title, description, ...fields.map(({ text }) => text)],
  channel,
  module,
  tags,
  fields,
});

/** The entries that the event added to a list of the ticket. */
const added = <T>({ changes }: TicketEvent, path: string): T[] => {
  const change = changes.find((one) => one.path === path);
  const before = [change?.old].flat().map((one) => JSON.stringify(one));
  return Array.isArray(change?.new)
    ? (change.new.filter((one) => !before.includes(JSON.stringify(one))) as T[])
    : [];
};

const ofEvent = (event: TicketEvent): Partial<Content> => {
  const { kind, data } = event;
  if (kind === 'tagged') return { tags: added(event, '/tags') };
  if (kind === 'fields-changed') {
    const fields = added<FieldValue>(event, '/fields');
    return { fields, texts: fields.map(({ text }) => text) };
  }
  if (kind === 'corrected') {
    const { title = '', description = '', dataScope = '', module }: Correction = Object(data.values);
    return { texts: [title, description, dataScope], module };
  }
  if (!exchangeKinds.includes(kind)) return {};
  const texts = [String(data.subject ?? ''), wordsIn(event), ...attachmentsOf(event).map(({ name }) => name)];
  return kind === 'message-received'
    ? { texts, channel: String(data.via ?? data.channel ?? 'portal') }
    : { texts };
};

const isValue = ({ subject }: Test, wanted: string, text: string): boolean =>
  subject === 'event' ? fieldPattern(wanted).test(text) : text === wanted;

/** `ticket` is the ticket after the event. */
export const meetsConditions = (ticket: TicketRecord, rule: Test, event?: TicketEvent): boolean => {
  const { field, keywords, ...wanted } = rule.conditions;
  const { texts, channel, module, tags, fields } = {
    ...ofTicket(ticket),
    // A default is not the ticket's module.
    ...(rule.subject === 'event' && ticket.sources?.module === 'unknown' && { module: undefined }),
    ...(event && rule.subject === 'event' && ofEvent(event)),
  };
  return (
    anyOf(wanted.types, ticket.type) &&
    anyOf(wanted.levels, ticket.level) &&
    anyOf(wanted.channels, channel) &&
    anyOf(wanted.customers, ticket.customer) &&
    anyOf(wanted.modules, module) &&
    anyOf(wanted.requestTypes, ticket.requestType?.no) &&
    anyOf(wanted.tags, ...tags) &&
    (!wanted.unassigned || ticket.assignee === undefined) &&
    (!field || fields.some(({ key, text }) => key === field.key && isValue(rule, field.text, text))) &&
    (!keywords || hasKeyword(texts, keywords, rule.wholeWords))
  );
};

export type StaleRule = { rule: string; name: string; field: string; value: string };

/** The enabled rules that test a value which none of their request types offers. */
export const staleRules = (rules: readonly TicketRule[], types: readonly RequestType[]): StaleRule[] =>
  rules.flatMap((rule) => {
    const { field, requestTypes } = rule.conditions;
    if (!rule.active || !field) return [];
    const tested = types
      .filter(({ no, active }) => active && anyOf(requestTypes, no))
      .flatMap(({ fields }) => fields.filter(({ key }) => key === field.key));
    const isOffered = tested.some(
      ({ choices }) => choices?.some((one) => isValue(rule, field.text, one)) ?? true,
    );
    return isOffered
      ? []
      : { rule: rule.no, name: rule.name, field: tested[0]?.label ?? field.key, value: field.text };
  });
