/**
 * The record kit. One definition gives a record type its repository, routes, CLI commands, console pages and reminders.
 * Definitions are plain data, so that the CLI and the console load them without zod.
 */
import type { Locale } from '@perennial/messages/translate';
import type { Scope } from '../../scope/rules.ts';
import type { Procedure } from '../access/rules.ts';
import type { Task } from './task.ts';

export type Field = {
  optional?: true;
  /** May be changed after the record is created. */
  editable?: true;
  /** The CLI option's name. Default: the field's name in kebab case. */
  flag?: string;
} /** `bilingual` is `{ zh, en }`. The generated forms and CLI options cannot enter one. */ & (
  | { kind: 'text' | 'bilingual'; max: number }
  | { kind: 'choice'; values: readonly string[] }
  | { kind: 'number'; min: number; max: number; whole?: true }
  | { kind: 'date' | 'person' | 'boolean' }
  /** Decides which customer may see the record. */
  | { kind: 'customer' | 'contract'; editable?: never }
);
type Fields = Readonly<Record<string, Field>>;

export type StoredRecord = { tenant: string; customer?: string; openedAt: number; rev: number };

type Labels<Key extends string = never> = Readonly<Record<'singular' | 'plural' | Key, string>>;

/** What every record type declares. This alone gives the repository, the read routes and the pages. */
export type RecordType<R extends StoredRecord = StoredRecord> = {
  /** Singular, in kebab case. Names the audit stream, the CLI command and the row's field. */
  name: string;
  /** The last segment of its API and console paths. */
  path: string;
  idField: 'no' | 'id';
  /** Of its numbers, such as `A-`. Without one, the caller gives the id. */
  prefix?: string;
  fields: Fields;
  /** The field that names a record in lists and mails. */
  title: string;
  /** With `complete`, the owner that `reminder` names may set their own record to `done`. */
  permissions: { read: Procedure; write: Procedure; complete?: Procedure };
  /** Fields that lists can be filtered by. Each gets an index. */
  indexes?: readonly string[];
  /** Lists are in ascending order of this field. Default: `openedAt`. */
  sortBy?: string;
  /** Reverses that order. */
  newestFirst?: true;
  /** A list without `limit` returns every record, not the first 50. Only for routes that were released that way. */
  unpaged?: true;
  /** Whether the console's Records page lists it. `defineRecord` makes this true by default. */
  listed?: boolean;
  /** Where a record that belongs to several customers names them. Default: `customer`. */
  customerPath?: string;
  /** Its customer no longer reads it once its `ticket` is refiled to another customer. */
  isPartOfTicket?: true;
  /** Creating a record that equals an open one in these fields returns that one, which makes a retry safe. */
  unique?: readonly string[];
  labels: Readonly<Record<Locale, Labels & Readonly<Record<string, string>>>>;
  isOpen(record: R): boolean;
  /** The time that it is about. An auditor reads it only if that overlaps their grant. */
  spanOf?(record: R): { from: number; to: number };
  /** Lists its records in the command palette and on the customer's timeline. */
  page?: RecordPage<R>;
  /** What an open record is waiting for. The inbox lists these if the type has a `page`. */
  tasks?(record: R): Task[];
  /** The states in which a record that is no longer open may still have a task for the customer. */
  customerTaskStates?: readonly string[];
  /** Puts its open records on a leaver's handover list. */
  ownership?: Ownership<R>;
  /** By default, an erasure replaces the person's details in every text of the record. */
  erasure?: Erasure<R>;
};

export type RecordPage<R> = {
  /** A path in the console. */
  link(record: R): string;
  /** Default: the name of the type. */
  title?(record: R, reader: Scope): string | { zh: string; en: string } | undefined;
  /** Where titles are stored, as dotted paths. */
  titlePaths?: readonly string[];
  /** For rules that are narrower than the read permission and the customer. */
  isVisible?(record: R, reader: Scope): boolean;
};

/** The page at `prefix` and the record's number or id, which is titled by `field`. */
export const pageAt = (prefix: string, field?: string): RecordPage<object> => ({
  link: (record) =>
    `${prefix}${encodeURIComponent(String(fieldValue(record, 'no') ?? fieldValue(record, 'id')))}`,
  ...(field && { titlePaths: [field], title: (record) => fieldValue(record, field)?.toString() }),
});

export type Erasure<R> = {
  /** Why the records hold nothing to erase. */
  none?: string;
  /** A signed record must keep its hash. In these states it is left alone, and counted as retained. */
  signedIn?: readonly string[];
  /** Removes what the person wrote, before the texts are searched. Returns the same record if there is nothing. */
  without?(record: R, person: string): R;
};

export type Ownership<R> = {
  /** Default: the owners of its tasks. */
  owners?(record: R): (string | undefined)[];
  /** Absent if the owners follow from other data, as those of obligations follow from the contract. */
  reassigned?(record: R, to: string, from: string): R;
};

export const byOwnerField = {
  owners: ({ owner }: { owner?: string | undefined }) => [owner],
  reassigned: <R>(record: R, owner: string): R => ({ ...record, owner }),
};

export type StandardRecord<State extends string = string> = StoredRecord & {
  /** Such as `A-1001`. */
  no: string;
  state: State;
  openedBy: string;
  /** `closedAt` and `outcome`, the reason given for closing, are removed when the record is reopened. */
  closedAt?: number;
  outcome?: string;
  remindedAt?: number;
};

type Lifecycle<State extends string, Name extends string> = {
  prefix: string;
  /** The states that each state may change to. A new record has the first. */
  transitions: Readonly<Record<State, readonly NoInfer<State>[]>>;
  closedStates: readonly NoInfer<State>[];
  /** While the record is open after its `due` date, its `owner` gets a weekly reminder. */
  reminder?: { due: Name; owner: Name };
};

/** A numbered record with states. It also gets the routes, commands and forms that create and update it. */
export type StandardType<R extends StandardRecord = StandardRecord> = RecordType<R> &
  Lifecycle<string, string>;

type NotText = { bilingual: { zh: string; en: string }; number: number; boolean: boolean };

type ValueOf<F extends Field> = F extends { values: readonly (infer Value)[] }
  ? Value
  : F['kind'] extends keyof NotText
    ? NotText[F['kind']]
    : string;

type Values<F extends Fields> = {
  [K in keyof F as F[K] extends { optional: true } ? never : K]: ValueOf<F[K]>;
} & { [K in keyof F as F[K] extends { optional: true } ? K : never]?: ValueOf<F[K]> };

export type RecordOf<Type> = Type extends { isOpen(record: infer R): boolean } ? R : never;

type ChoiceLabel<F extends Fields> = {
  [K in keyof F & string]: F[K] extends { values: readonly (infer Value extends string)[] }
    ? `${K}.${Value}`
    : never;
}[keyof F & string];

type Definition<
  F extends Fields,
  State extends string,
  Name extends string = NoInfer<keyof F & string>,
> = Pick<RecordType, 'name' | 'path' | 'permissions' | 'unpaged' | 'listed'> & {
  page?: RecordPage<object>;
} & Lifecycle<State, Name> & {
    fields: F;
    title: Name;
    /** Lists are filtered by text, so no number or boolean. */
    indexes?: readonly NoInfer<
      { [K in keyof F & string]: F[K]['kind'] extends keyof NotText ? never : K }[keyof F & string]
    >[];
    sortBy?: Name;
    /** Default: all fields. */
    unique?: readonly Name[];
    labels: Record<Locale, Labels<NoInfer<`field.${Name}` | `state.${State}` | ChoiceLabel<F>>>>;
  };

const byPersonFields = <R extends object>(fields: Fields): Ownership<R> => {
  const names = Object.keys(fields).filter((name) => fields[name]?.kind === 'person');
  return {
    owners: (record) =>
      names.map((name) => fieldValue(record, name)).filter((value) => typeof value === 'string'),
    reassigned: (record, to, from) => ({
      ...record,
      ...Object.fromEntries(
        names.filter((name) => fieldValue(record, name) === from).map((name) => [name, to]),
      ),
    }),
  };
};

export const defineRecord = <const F extends Fields, const State extends string>(
  definition: Definition<F, State>,
): StandardType<StandardRecord<State> & Values<F>> => ({
  listed: true,
  page: pageAt(`/records/${definition.path}/`, definition.title),
  unique: Object.keys(definition.fields),
  ownership: byPersonFields(definition.fields),
  ...definition,
  idField: 'no',
  isOpen: ({ state }) => !definition.closedStates.includes(state),
  tasks(record) {
    const { reminder, closedStates } = definition;
    if (!reminder || closedStates.includes(record.state)) return [];
    const [owner, dueOn] = [reminder.owner, reminder.due].map((name) => fieldValue(record, name)?.toString());
    return [{ action: 'complete', owner, dueOn }];
  },
});

export const ownersOf = <R extends StoredRecord>(
  { ownership, tasks }: RecordType<R>,
  record: R,
): (string | undefined)[] => ownership?.owners?.(record) ?? tasks?.(record).map(({ owner }) => owner) ?? [];

export const isStandard = (type: RecordType): type is StandardType => 'transitions' in type;

export const statesOf = ({ transitions }: StandardType): string[] => Object.keys(transitions);

/** Reads a field by name, for code that serves every record type. */
export const fieldValue = (record: object, field: string): unknown => Reflect.get(record, field);

export const idOf = ({ idField }: RecordType, record: object): string => String(fieldValue(record, idField));

export const labelOf = ({ labels }: RecordType, locale: Locale, key: string): string =>
  labels[locale][key] ?? key;

/** A field's value as people read it. */
export const textOf = (type: RecordType, record: object, field: string, locale: Locale): string => {
  const value = fieldValue(record, field);
  if (value === undefined) return '';
  if (typeof value === 'boolean') return value ? '✓' : '✗';
  if (typeof value === 'object' && value !== null)
    return String(fieldValue(value, locale === 'en' ? 'en' : 'zh'));
  return field === 'state' || type.fields[field]?.kind === 'choice'
    ? labelOf(type, locale, `${field}.${value}`)
    : String(value);
};

type NamedLabels<Name extends string> = NoInfer<Record<`${Name}.singular` | `${Name}.plural`, string>>;

/** For a catalogue that names several types, each by `{name}.singular` and `{name}.plural`. */
export const labelsOf = <Name extends string>(
  name: Name,
  en: NamedLabels<Name>,
  zhCN: NamedLabels<Name>,
): RecordType['labels'] => ({
  'en': { singular: en[`${name}.singular`], plural: en[`${name}.plural`] },
  'zh-CN': { singular: zhCN[`${name}.singular`], plural: zhCN[`${name}.plural`] },
});
