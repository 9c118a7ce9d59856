/** Form definitions. Values are the strings as typed; `bodyOf` turns them into a request body. */
import type { FieldError, Path } from '@perennial/client/client';
import type { ReactNode } from 'react';
import type { BodyName } from '../../api/client.ts';
import type { Kind } from '../../api/directory.ts';

export type Choice = { value: string; label: string };

/** Converts between a stored value and the text of its field; see `bind`. */
export type Codec = { read: (value: unknown) => string; write: (text: string) => unknown };

type Common = {
  name: string;
  label: string;
  hint?: string | undefined;
  /** An example of what to type. */
  placeholder?: string;
  codec?: Codec;
  /** Holds a secret although it is shown in clear, so it is never saved in a draft. */
  sensitive?: true;
  optional?: boolean | ((values: Values) => boolean);
  initially?: string | undefined;
  /** Shares its line with the next one, where there is room. */
  half?: true;
  /** Shares its line with three others, or with one on a phone. */
  quarter?: true;
  /** Shown only while this holds. */
  when?: (values: Values) => boolean;
};
export type Field = Common &
  (
    | { kind: 'line' | 'text' | 'instant' | 'date' | 'time' | 'email' | 'number' }
    /** A file's text, in a monospace font. */
    | { kind: 'source' }
    /** A checkbox; its value is `true` or empty. */
    | { kind: 'flag' }
    /** Starts a section, and has no value. */
    | { kind: 'heading' }
    /** Any content between the fields, such as suggestions for what has been typed. It has no value, but can set others. */
    | { kind: 'slot'; render: (values: Values, onChange: (name: string, value: string) => void) => ReactNode }
    /** Shows its label as a remark, and has no value. */
    | { kind: 'note'; warns?: boolean }
    /** A list of small forms. `add` labels the button that appends one. No two rows pick the same `unique` column. */
    | { kind: 'rows'; columns: readonly Field[]; add: string; unique?: string }
    /** A file's text with its own editor, which gets the errors that belong to no other field. */
    | { kind: 'document'; render: (props: InputProps) => ReactNode }
    /** A command or query: one line in a monospace font, which grows with the text. */
    | { kind: 'script' }
    /** `code` is the six digits of an authenticator app. A `secret` is hidden, and not the user's own password. */
    | { kind: 'password' | 'code' | 'secret' }
    /** Customers, sites, modules, people or groups: one, or several with an id per line. */
    | {
        kind: 'entry' | 'entries';
        of: Kind;
        /** Offers only people who can work on tickets. */
        assignable?: true;
      }
    /** People of the customer that `customerOf` returns, or else staff: an id per line. */
    | { kind: 'people'; customerOf: (values: Values) => string | undefined }
    /** Uploaded when chosen. The value is their hashes, one per line. */
    | { kind: 'files' }
    /** One file, which `onFile` gets; the value is its name. `accept`: endings, as `.csv,.json`. */
    | { kind: 'file'; accept: string; onFile: (file: File | null) => void }
    /** `choice` shows all options at once; `pick` is a searchable list; `many` is one with a value per line. */
    | { kind: 'choice' | 'pick' | 'many'; choices: readonly Choice[] }
    /** As `choice`, for many or long options: one on each line. */
    | { kind: 'radios'; choices: readonly Choice[] }
    /** All must be ticked. The value is the ticked ones, one per line. */
    | { kind: 'checks'; choices: readonly Choice[] }
  );

/** Fields without a value may have any name. */
export type Decoration = Field & { kind: 'heading' | 'slot' | 'note' };

/** A field whose name is `Name`, or a dotted path below it. */
export type NamedField<Name extends string> = Decoration | (Field & { name: Name | `${Name}.${string}` });

/** A field of this route's request body. */
export type FieldOf<P extends Path<'post'>> = NamedField<BodyName<P>>;

type RootOf<Name> = Name extends `${infer Root}.${string}` ? Root : Name;

/** The body that these fields make. */
export type BodyFrom<F extends Field> = Partial<
  Record<RootOf<Exclude<F, { kind: Decoration['kind'] }>['name']> & string, unknown>
>;

export type Values = Readonly<Record<string, string>>;

export type Form<B extends object = object> = {
  fields: readonly Field[];
  bodyOf: (values: Values) => B;
};

export type InputProps = {
  field: Field;
  required: boolean;
  value: string;
  /** Of the whole form. */
  values?: Values;
  fault?: string | undefined;
  /** All errors of a `rows` field. */
  faults?: readonly FieldError[];
  onChange: (value: string) => void;
};

export const initialValues = (fields: readonly Field[]): Values =>
  Object.fromEntries(fields.map(({ name, initially = '' }) => [name, initially]));

export const shownOf = (fields: readonly Field[], values: Values): Field[] =>
  fields.filter(({ when }) => when?.(values) ?? true);

export const linesOf = (value = ''): string[] => value.split('\n').filter(Boolean);

/** Identifies a row: the index of the stored item that it shows, or a UUID if it is new. */
export const rowKey = '$key';

export const rowsOf = (value: string): Values[] => (value === '' ? [] : JSON.parse(value));

export const isOptional = ({ optional = false }: Field, values: Values): boolean =>
  typeof optional === 'function' ? optional(values) : optional;

/** The named values, trimmed, without the empty ones. */
export const given = <Name extends string>(values: Values, ...names: Name[]): Partial<Record<Name, string>> =>
  Object.fromEntries(
    names.flatMap((name) => {
      const value = values[name]?.trim() ?? '';
      return value === '' ? [] : [[name, value]];
    }),
  ) as Partial<Record<Name, string>>;
