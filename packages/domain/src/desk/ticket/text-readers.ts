/** Who reads each text of a ticket, and a customer's view of its record and events. */

import type { Clock } from '../../contracts/sla/rules.ts';
import type { JsonValue, TicketEvent } from '../../platform/audit/rules.ts';
import type { CommandBodies } from './commands/rules.ts';
import type { TicketRecord } from './record/rules.ts';
import type { PostedCommand } from './rules.ts';

type Readers = 'internal' | 'customer';

type Id =
  | 'assignee'
  | 'clock'
  | 'group'
  | 'incident'
  | 'into'
  | 'module'
  | 'requestType'
  | 'site'
  | 'step'
  | 'ticket';
type AddedByIntake =
  'by' | 'byRequester' | 'inbound' | 'move' | 'outage' | 'place' | 'refiledAs' | 'source' | 'validated';
type NotText = Id | AddedByIntake | 'add' | 'attachments' | 'mentions' | 'remove';

/** The names of the free-text fields, at any depth. A map of texts counts as one field. */
type TextFields<T, Name = never> = T extends string
  ? string extends T
    ? Name
    : never
  : T extends readonly (infer Item)[]
    ? TextFields<Item, Name>
    : T extends object
      ? string extends keyof T
        ? Name
        : { [K in Exclude<keyof T, NotText>]: TextFields<T[K], K> }[Exclude<keyof T, NotText>]
      : never;

type FieldOf<N extends PostedCommand> = TextFields<CommandBodies[N]> & string;
type Declared = {
  [N in PostedCommand as [FieldOf<N>] extends [never] ? never : N]: Record<FieldOf<N>, Readers>;
};

const changeRecord = {
  what: 'customer',
  impact: 'customer',
  prevention: 'customer',
  noChange: 'customer',
} as const;

/** A new text field of a command does not compile until it is listed here. */
const readers: Partial<Record<PostedCommand, Record<string, Readers>>> = {
  'triage': { levelReason: 'internal', note: 'internal' },
  'respond': {
    plan: 'customer',
    rollback: 'customer',
    replacement: 'customer',
    none: 'customer',
    what: 'customer',
    owner: 'customer',
  },
  'answer': { text: 'customer' },
  'retype': { reason: 'internal' },
  'set-fields': { fields: 'customer' },
  'correct': {
    title: 'customer',
    description: 'customer',
    name: 'customer',
    email: 'customer',
    phone: 'customer',
    dataScope: 'customer',
    reason: 'internal',
  },
  'workaround': { what: 'customer', confirmedBy: 'customer' },
  // With `visibility: 'internal'`, the whole event is withheld.
  'updates': { text: 'customer' },
  'messages': { text: 'customer' },
  'record-customer-message': { text: 'customer', from: 'customer' },
  'hold': { reason: 'internal' },
  'resume': { note: 'internal' },
  'priority': { reason: 'internal' },
  'propose-fix': { summary: 'customer', instructions: 'customer', ...changeRecord },
  'approve': { reason: 'internal' },
  'verify': { note: 'internal', evidence: 'internal' },
  'rollback': { note: 'internal' },
  'accept': { note: 'customer' },
  'rate': { note: 'customer' },
  'close': { note: 'internal', ...changeRecord },
  'reopen': { reason: 'internal' },
  'cancel': { reason: 'internal' },
  'attach-clock': { reason: 'internal' },
  'stop-clock': { note: 'internal' },
  'log-work': { note: 'internal' },
} satisfies Declared;

/** Who reads what staff type into a field, such as `reason` or `checks.0.note`. Undefined if it is not free text. */
export const readersOf = (command: PostedCommand, field: string): Readers | undefined =>
  readers[command]?.[field.slice(field.lastIndexOf('.') + 1)];

const internalFields: ReadonlySet<string> = new Set(
  Object.values(readers).flatMap((fields) =>
    Object.keys(fields).filter((name) => fields[name] === 'internal'),
  ),
);

/** A public event may carry changes of these fields, as when a merge brings tags along. */
const staffPaths: ReadonlySet<string> = new Set(
  [
    'tags',
    'watchers',
    'links',
    'majorIncident',
    'replyTo',
    'context',
    'guesses',
    'refiledAs',
    ...internalFields,
  ].map((name) => `/${name}`),
);

const publicFields = (fields: object): TicketEvent['data'] =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([name]) => !internalFields.has(name))
      .map(([name, value]) => [name, publicValue(value)]),
  );

const publicValue = (value: JsonValue): JsonValue => {
  if (Array.isArray(value)) return value.map(publicValue);
  return typeof value === 'object' && value !== null ? publicFields(value) : value;
};

export const isByCustomer = ({ actor }: { actor: { kind: string } }): boolean => actor.kind === 'customer';

type Words = Pick<TicketEvent, 'data' | 'reason'>;

/** What a customer reads of a public event's data and reason. A customer's own words stay. */
export const wordsForCustomer = (event: Words & Pick<TicketEvent, 'kind' | 'actor'>): Words => {
  const { kind, data, reason } = event;
  // An acceptance's note quotes the customer, and the reason for new terms is a code.
  const isPublic = isByCustomer(event) || kind === 'accepted' || kind === 'terms-changed';
  return isPublic ? { data, ...(reason !== undefined && { reason }) } : { data: publicFields(data) };
};

/** Removes the internal text. Whether the customer gets the event at all depends on its `visibility`. */
export const eventForCustomer = (event: TicketEvent): TicketEvent => {
  const { reason: _, ...rest } = event;
  const changes = event.changes
    .filter(({ path }) => !staffPaths.has(path))
    .map((change) => ({ path: change.path, old: publicValue(change.old), new: publicValue(change.new) }));
  return { ...rest, ...wordsForCustomer(event), changes };
};

const withoutReasons = <T extends Pick<Clock, 'pauses'>>(round: T): T => ({
  ...round,
  pauses: round.pauses.map((pause) => ({ ...pause, reason: '' })),
});

/** Only the SLA clocks, without the reasons of their pauses. */
export const clocksForCustomer = (clocks: readonly Clock[]): Clock[] =>
  clocks
    .filter(({ kind }) => kind === 'sla')
    .map((clock) => ({
      ...withoutReasons(clock),
      ...(clock.earlier && { earlier: clock.earlier.map(withoutReasons) }),
    }));

/** For display only. An internal text is absent, or empty where its field is required. */
export const recordForCustomer = ({
  levelReason: _,
  undelivered: __,
  ...record
}: TicketRecord): TicketRecord => {
  const { hold, estimate, fix, work } = record;
  return {
    ...record,
    clocks: clocksForCustomer(record.clocks),
    ...(hold && { hold: { ...hold, reason: '' } }),
    ...(estimate && { estimate: { hours: estimate.hours } }),
    ...(fix && {
      fix: { ...fix, checks: fix.checks.map(({ note: _note, evidence: _evidence, ...check }) => check) },
    }),
    ...(work && { work: work.map(({ note: _note, ...entry }) => entry) }),
  };
};
