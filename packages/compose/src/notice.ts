/** The text of a ticket event, for emails and the console's timeline. */

import { attachmentsOf, isAnswer } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import { isRule } from '@perennial/domain/scope/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatDeadline, formatInstant } from '@perennial/messages/format/time';
import { type LabelGroup, labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import type { Catalogue, Locale } from '@perennial/messages/translate';
import { sender } from '@perennial/messages/zh-CN/findings/sender';
import { lines } from './lines.ts';
import { conflictText, correctionText } from './ticket-context.ts';

/** An event already holds the English. */
const deliveryErrors: Record<Locale, Catalogue> = { 'en': {}, 'zh-CN': sender };

export type NoticeText = { subject: string; text: string };

const text = (value: unknown): string =>
  typeof value === 'string' ? value : typeof value === 'number' ? `${value}` : '';

const field = (value: unknown, key: string): unknown =>
  value instanceof Object ? Reflect.get(value, key) : undefined;

const list = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

/** The free text of an event is the first of these fields that it has. */
const wordKeys = ['plan', 'text', 'what', 'summary', 'instructions', 'error', 'evidence', 'note'] as const;

export type TicketFacts = Pick<
  TicketRecord,
  'ownTargets' | 'no' | 'title' | 'level' | 'module' | 'assignee' | 'group'
> & {
  context: Pick<TicketRecord['context'], 'timeZone' | 'siteName'>;
};
/** Returns the display name of a person, group or module, if it has one. */
export type NameOf = (kind: 'people' | 'groups' | 'modules', id: string) => string | undefined;

export type EventFacts = Pick<TicketEvent, 'kind' | 'actor' | 'reason'> & {
  data: Readonly<Record<string, unknown>>;
};

export const actorName = ({ actor }: EventFacts, locale: Locale, nameOf: NameOf): string => {
  const unnamed =
    actor.kind === 'person' || actor.kind === 'alert'
      ? actor.id
      : mailMessages(locale)('ticket.unnamedActor', { kind: actor.kind });
  const name = actor.name ?? nameOf('people', actor.id) ?? unnamed;
  return isRule(actor) ? mailMessages(locale)('ticket.ruleActor', { name }) : name;
};

/** A missing value is the empty string. Dates come from the event, because the ticket's clocks may have moved since. */
const factsOf = (event: EventFacts, record: TicketFacts, locale: Locale, nameOf: NameOf) => {
  const t = mailMessages(locale);
  const labelOf = (group: LabelGroup, id: unknown): string => labelOrId(locale, group, text(id));
  const item = (main: string, ...all: string[]): string => {
    const notes = all.filter(Boolean).join(t('format.comma'));
    return `- ${notes === '' ? main : t('format.withNotes', { text: main, notes })}`;
  };
  const named = (kind: Parameters<NameOf>[0], id = ''): string => id && (nameOf(kind, id) ?? id);
  const { data } = event;
  const { timeZone } = record.context;
  const instant = (at: unknown): string => (typeof at === 'number' ? formatInstant(at, timeZone) : '');
  const deadline = (at: unknown): string =>
    typeof at === 'number' ? formatDeadline(at, timeZone, locale) : '';
  const steps = list(data.nextSteps).map((step) =>
    item(text(field(step, 'what')), named('people', text(field(step, 'owner'))), deadline(field(step, 'by'))),
  );
  const checks = [...list(data.checks), ...list(data.failed)].map((check) =>
    item(
      t('format.pair', {
        name: labelOf('checkKind', field(check, 'kind')),
        value: labelOf('checkResult', field(check, 'result') ?? 'fail'),
      }),
      text(field(check, 'check')),
      text(field(check, 'note')),
    ),
  );
  const entries = (value: unknown): string =>
    list(value)
      .map((one) => (event.kind === 'watchers-changed' ? named('people', text(one)) : text(one)))
      .join(t('format.listComma'));
  const namesOwners = 'assignee' in data || 'group' in data;
  return {
    no: record.no,
    level: text(data.level) || record.level,
    actor: actorName(event, locale, nameOf),
    assignee: named('people', namesOwners ? text(data.assignee) : record.assignee),
    group: named('groups', namesOwners ? text(data.group) : record.group),
    reason: event.reason ?? '',
    words: wordKeys.map((k) => text(data[k])).find((w) => w !== '') ?? '',
    category: labelOf('category', data.requestKind ?? data.class),
    approval: text(data.approval),
    clock: labelOf('clock', data.clock),
    clockId: text(data.clock),
    deadline: deadline(data.dueAt),
    due: instant(data.dueAt),
    overrun:
      typeof data.overrunMs === 'number' && data.overrunMs >= 60_000
        ? formatDuration(data.overrunMs, locale)
        : '',
    pct: text(data.pct),
    rating: text(data.rating),
    byCustomer: event.actor.role.startsWith('customer') ? 'yes' : '',
    old: text(data.old),
    heldOn: text(data.on),
    channel: labelOf('channel', data.channel),
    from: text(data.from),
    failure: [text(data.recipient), deliveryErrors[locale][text(data.errorCode)] ?? text(data.error)]
      .filter(Boolean)
      .join(': '),
    recipient: text(data.recipient),
    missed: data.isMissed ? 'yes' : '',
    resent: data.isResent ? 'yes' : '',
    rollback: text(data.rollback),
    replacement: text(data.replacement),
    steps: steps.join('\n'),
    checks: checks.join('\n'),
    added: entries(data.added),
    removed: entries(data.removed),
    other: [text(data.linked ?? data.ticket), text(data.title)].filter(Boolean).join(' '),
    into: text(data.mergedInto),
    files: entries(attachmentsOf(event).map(({ name }) => name)),
    answered: isAnswer(event) ? 'yes' : '',
    types: [data.oldType, data.type]
      .filter(Boolean)
      .map((type) => labelOf('ticketType', type))
      .join(' → '),
    fields: entries(
      list(data.fields).map((one) =>
        t('format.pair', { name: text(field(one, 'label')), value: text(field(one, 'text')) || '–' }),
      ),
    ),
    byStaff: event.actor.role === 'qa' || event.actor.role === 'project-manager' ? 'yes' : '',
  };
};

type Facts = ReturnType<typeof factsOf>;

/** Some kinds of event have several sentences, depending on which values are present. */
const headlineOf = (kind: EventKind, f: Facts) => {
  if (f.answered) return 'answered';
  if (kind === 'triaged' && !f.category) return 'triagedLevelOnly';
  if (kind === 'assigned' && f.group) return f.assignee ? 'assignedInGroup' : 'transferred';
  if (kind === 'assigned' && !f.assignee) return 'unassigned';
  if (kind === 'message-received' && f.channel) return f.from ? 'messageRecordedFrom' : 'messageRecorded';
  if (kind === 'message-received' && f.byStaff) return 'requesterWrote';
  if (f.missed) return 'deliveryMissed';
  if (f.resent) return 'deliveryResent';
  if (kind === 'accepted' && !f.byCustomer) return 'acceptedByStaff';
  if (kind === 'cancelled' && f.into) return 'mergedInto';
  if (kind === 'releveled' && f.old) return 'releveledFrom';
  if (kind === 'record-missing' && f.reason) return 'regulatoryClockRunning';
  if (kind === 'approval-requested' && f.approval) return 'signaturesRequested';
  if (kind === 'approved' && f.approval) return 'approvalSigned';
  return kind === 'rejected' && f.approval ? 'approvalRejected' : kind;
};

type Detail =
  | 'words'
  | 'checks'
  | 'rating'
  | 'reason'
  | 'rollback'
  | 'replacement'
  | 'steps'
  | 'due'
  | 'overrun'
  | 'assignee'
  | 'group'
  | 'added'
  | 'removed'
  | 'other'
  | 'types'
  | 'fields'
  | 'failure'
  | 'files';

/** The values shown below a headline. Only these reach the reader, whatever else the event carries. */
const details: Partial<Record<ReturnType<typeof headlineOf>, readonly Detail[]>> = {
  'responded': ['words', 'rollback', 'replacement', 'steps'],
  'triaged': ['group'],
  'triagedLevelOnly': ['group'],
  'workaround-applied': ['words'],
  'update-posted': ['words', 'files'],
  'note-added': ['words', 'files'],
  'message-received': ['words', 'files'],
  'messageRecorded': ['words', 'files'],
  'messageRecordedFrom': ['words', 'files'],
  'requesterWrote': ['words', 'files'],
  'tagged': ['added', 'removed'],
  'watchers-changed': ['added', 'removed'],
  'cc-changed': ['added', 'removed'],
  'major-incident-changed': ['added', 'removed'],
  'linked': ['other'],
  'unlinked': ['other'],
  'merged': ['other'],
  'delivery-failed': ['failure'],
  'deliveryMissed': ['failure'],
  'resumed': ['words'],
  'fix-proposed': ['words'],
  'approval-requested': ['words'],
  'rollback-requested': ['words'],
  'rolled-back': ['words'],
  'rollback-failed': ['words'],
  'answered': ['words', 'files'],
  'retyped': ['types', 'reason'],
  'fields-changed': ['fields'],
  'corrected': ['reason'],
  'resolved': ['words'],
  'accepted': ['rating', 'words'],
  'acceptedByStaff': ['rating', 'words'],
  'clock-stopped': ['words'],
  'work-logged': ['words'],
  'held': ['reason'],
  'releveled': ['reason'],
  'releveledFrom': ['reason'],
  'approved': ['reason'],
  'rejected': ['reason'],
  'reopened': ['reason'],
  'cancelled': ['reason'],
  'clock-attached': ['reason'],
  'checks-recorded': ['checks'],
  'check-failed': ['checks'],
  'clock-warning': ['due'],
  'breach-withdrawn': ['due'],
  'update-due': ['due'],
  'clock-breached': ['due', 'overrun'],
  'escalated': ['assignee', 'group'],
};

/** A ticket that is entered after it was reported may be overdue from the start. */
const isOverdueOnEntry = ({ data: { dueAt, enteredAt } }: EventFacts): boolean =>
  typeof dueAt === 'number' && typeof enteredAt === 'number' && dueAt <= enteredAt;

const detailsOf = (kind: EventKind, facts: Facts, locale: Locale): string =>
  lines(
    ...(details[headlineOf(kind, facts)] ?? []).map(
      (name) => facts[name] && mailMessages(locale)(`detail.${name}`, { value: facts[name] }),
    ),
  );

/** What was entered at an event, without its headline. */
export const eventDetails = (
  event: EventFacts,
  record: TicketFacts,
  locale: Locale,
  nameOf: NameOf,
): string => detailsOf(event.kind, factsOf(event, record, locale, nameOf), locale);

export const eventText = (
  event: EventFacts,
  record: TicketFacts,
  locale: Locale,
  nameOf: NameOf,
  isForStaff = false,
): string => {
  const t = mailMessages(locale);
  const { kind } = event;
  const f = factsOf(event, record, locale, nameOf);
  const headline = headlineOf(kind, f);
  const code =
    isForStaff && (headline === 'message-received' || headline === 'answered')
      ? (`ticket.staff.${headline}` as const)
      : (`ticket.${headline}` as const);
  return lines(
    kind === 'held' && event.data.unagreed === true ? t('ticket.heldUnagreed') : t(code, f),
    kind === 'corrected' && correctionText(event.data, locale, (id) => nameOf('modules', id) ?? id),
    detailsOf(kind, f, locale),
    kind === 'opened' &&
      f.due &&
      (isOverdueOnEntry(event)
        ? t('ticket.asSoonAsPossible')
        : t(record.ownTargets ? 'ticket.firstTarget' : 'ticket.firstDeadline', { ...f, due: f.deadline })),
    kind === 'assigned' && isRule(event.actor) && t('ticket.byRule', f),
    kind === 'merged' && conflictText(event.data, locale),

    kind === 'message-received' &&
      event.data.afterResolution === true &&
      !event.data.onlyThanks &&
      `\n${t('ticket.messageAfterResolution')}`,
    (kind === 'clock-warning' || kind === 'breach-withdrawn') && !f.due && t('ticket.clockPaused'),
  ).trimEnd();
};
