/** The words of one event to one reader. */
import type { JsonValue, TicketEvent } from '@perennial/domain/audit/rules';
import { firstDeadline } from '@perennial/domain/ticket/open';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Locale } from '@perennial/messages/translate';
import type { Facts } from './facts.ts';
import { formatDuration, formatInstant } from './format.ts';
import { messages } from './locales.ts';

export type NoticeText = { subject: string; text: string };

const text = (value: JsonValue | undefined): string =>
  typeof value === 'string' ? value : typeof value === 'number' ? `${value}` : '';

const field = (value: JsonValue, key: string): JsonValue | undefined =>
  value !== null && typeof value === 'object' && !Array.isArray(value) ? value[key] : undefined;

const list = (value: JsonValue | undefined): JsonValue[] => (Array.isArray(value) ? value : []);

/** What was said: whichever of these the kind of event carries. */
const wordKeys = ['plan', 'text', 'what', 'summary', 'instructions', 'error', 'evidence', 'note'] as const;

/** What the words of an event need to know of its ticket. */
export type Told = Pick<TicketRecord, 'no' | 'title' | 'level' | 'module' | 'assignee' | 'group'> & {
  context: Pick<TicketRecord['context'], 'timeZone' | 'siteName'>;
};
/** What people, groups and modules are called; an id that nobody has named keeps itself. */
export type NameOf = (kind: 'people' | 'groups' | 'modules', id: string) => string | undefined;

/** Without who may see it and what changed in the record. */
export type ToldEvent = Pick<TicketEvent, 'kind' | 'actor' | 'data' | 'reason'>;

/** A code without a name, such as a contract's own clock, is shown as it is. */
const nameIn = (names: Record<string, string>, code: JsonValue | undefined): string =>
  Object.entries(names).find(([key]) => key === code)?.[1] ?? text(code);

/** Dates come from the event alone: the ticket's clocks may have moved since. */
const factsOf = (event: ToldEvent, record: Told, locale: Locale, nameOf: NameOf): Facts => {
  const m = messages[locale];
  const named = (kind: Parameters<NameOf>[0], id = ''): string => id && (nameOf(kind, id) ?? id);
  const { data } = event;
  const { timeZone, siteName } = record.context;
  const instant = (at: JsonValue | undefined): string =>
    typeof at === 'number' ? formatInstant(at, timeZone) : '';
  const steps = list(data.nextSteps).map((step) =>
    m.step(
      text(field(step, 'what')),
      [named('people', text(field(step, 'owner'))), instant(field(step, 'by'))].filter(Boolean),
    ),
  );
  const checks = [...list(data.checks), ...list(data.failed)].map((check) =>
    m.check(
      nameIn(m.checkKind, field(check, 'kind')),
      nameIn(m.checkResult, field(check, 'result') ?? 'fail'),
      [text(field(check, 'check')), text(field(check, 'note'))].filter(Boolean),
    ),
  );
  const namesOwners = 'assignee' in data || 'group' in data;
  return {
    no: record.no,
    title: record.title,
    level: text(data.level) || record.level,
    site: siteName,
    module: named('modules', record.module),
    actor: event.actor.name ?? named('people', event.actor.id),
    assignee: named('people', namesOwners ? text(data.assignee) : record.assignee),
    group: named('groups', namesOwners ? text(data.group) : record.group),
    reason: event.reason ?? '',
    words: wordKeys.map((k) => text(data[k])).find((w) => w !== '') ?? '',
    category: nameIn(m.category, data.requestKind ?? data.class),
    approval: text(data.approval),
    clock: nameIn(m.clock, data.clock),
    due: instant(data.dueAt),
    overrun:
      typeof data.overrunMs === 'number' && data.overrunMs >= 1_000
        ? formatDuration(data.overrunMs, locale)
        : '',
    pct: text(data.pct),
    old: text(data.old),
    heldOn: nameIn(m.hold, data.on),
    channel: nameIn(m.channel, data.channel),
    from: text(data.from),
    afterResolution: data.afterResolution === true,
    rollback: text(data.rollback),
    replacement: text(data.replacement),
    steps: steps.join('\n'),
    checks: checks.join('\n'),
  };
};

/** What happened, in a sentence or two. */
export const eventText = (event: ToldEvent, record: Told, locale: Locale, nameOf: NameOf): string =>
  messages[locale].event[event.kind](factsOf(event, record, locale, nameOf)).trimEnd();

/** The subject stays the same for the whole ticket, so that mail programs keep the thread together. */
export const noticeText = (
  event: TicketEvent,
  record: TicketRecord,
  locale: Locale,
  link: string,
  nameOf: NameOf,
): NoticeText => {
  // Openings queued by an earlier release name no deadline; their `record` is the ticket as it was opened.
  const data = event.kind === 'opened' ? { ...firstDeadline(record.clocks), ...event.data } : event.data;
  const footer = messages[locale].footer(factsOf(event, record, locale, nameOf), link);
  return {
    subject: `[${record.no}] ${record.title.replace(/\s+/g, ' ')}`,
    text: `${eventText({ ...event, data }, record, locale, nameOf)}\n\n${footer}\n`,
  };
};
