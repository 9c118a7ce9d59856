/** Form definitions. Values are the strings as typed; `bodyOf` turns them into a request body. */
import type { Kind } from '../../api/directory.ts';

export type Choice = { value: string; label: string };

type Common = {
  name: string;
  label: string;
  optional?: boolean | ((values: Values) => boolean);
  initially?: string;
  /** Shares its line with the next one, where there is room. */
  half?: true;
  /** Shown only while this holds. */
  when?: (values: Values) => boolean;
};
export type Field = Common &
  (
    | { kind: 'line' | 'text' | 'instant' | 'date' }
    /** `code` is the six digits of an authenticator app. */
    | { kind: 'password' | 'code' }
    /** One customer, site, module, person or group. */
    | { kind: 'entry'; of: Kind }
    /** Uploaded when chosen. The value is their hashes, one per line. */
    | { kind: 'files' }
    /** One file, which `onFile` gets; the value is its name. `accept`: endings, as `.csv,.json`. */
    | { kind: 'file'; accept: string; onFile: (file: File | null) => void }
    /** `choice` shows all options at once; `pick` is a searchable list. */
    | { kind: 'choice' | 'pick'; choices: readonly Choice[] }
    /** All must be ticked. The value is the ticked ones, one per line. */
    | { kind: 'checks'; choices: readonly Choice[] }
  );

export type Values = Readonly<Record<string, string>>;

export type Form<B extends object = object> = {
  fields: readonly Field[];
  bodyOf: (values: Values) => B;
};

export const isOptional = ({ optional = false }: Field, values: Values): boolean =>
  typeof optional === 'function' ? optional(values) : optional;

/** The named values, trimmed, without the empty ones. */
export const given = (values: Values, ...names: string[]): Record<string, string> =>
  Object.fromEntries(
    names.flatMap((name) => {
      const value = values[name]?.trim() ?? '';
      return value === '' ? [] : [[name, value]];
    }),
  );

/** Converts the browser's local time to ISO-8601 with an offset. */
export const instantOf = (local: string | undefined): string => {
  const at = new Date(local ?? '');
  if (Number.isNaN(at.getTime())) return local ?? '';
  const minutes = -at.getTimezoneOffset();
  const two = (n: number): string => `${Math.floor(Math.abs(n))}`.padStart(2, '0');
  return `${local?.slice(0, 16)}:00${minutes < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`;
};
