/** What a form asks for. Values are texts as people type them; `bodyOf` makes the command's body of them. */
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
    /** Typed without being shown; `code`: the six digits of an authenticator app. */
    | { kind: 'password' | 'code' }
    /** One customer, site, module, person or group. */
    | { kind: 'entry'; of: Kind }
    /** Stored as soon as they are chosen; the value holds their hashes, a line each. */
    | { kind: 'files' }
    /** One file, which `onFile` gets; the value is its name. `accept`: endings, as `.csv,.json`. */
    | { kind: 'file'; accept: string; onFile: (file: File | null) => void }
    /** `pick`: from a list that is too long to stand there. */
    | { kind: 'choice' | 'pick'; choices: readonly Choice[] }
    /** Every one has to be ticked; the value holds those that are, a line each. */
    | { kind: 'checks'; choices: readonly Choice[] }
  );

export type Values = Readonly<Record<string, string>>;

export type Form<B extends object = object> = {
  fields: readonly Field[];
  bodyOf: (values: Values) => B;
};

export const isOptional = ({ optional = false }: Field, values: Values): boolean =>
  typeof optional === 'function' ? optional(values) : optional;

/** What was filled in, without what was left empty. */
export const given = (values: Values, ...names: string[]): Record<string, string> =>
  Object.fromEntries(
    names.flatMap((name) => {
      const value = values[name]?.trim() ?? '';
      return value === '' ? [] : [[name, value]];
    }),
  );

/** A wall time of the reader's machine, as an instant with its offset. */
export const instantOf = (local: string | undefined): string => {
  const at = new Date(local ?? '');
  if (Number.isNaN(at.getTime())) return local ?? '';
  const minutes = -at.getTimezoneOffset();
  const two = (n: number): string => `${Math.floor(Math.abs(n))}`.padStart(2, '0');
  return `${local?.slice(0, 16)}:00${minutes < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`;
};
