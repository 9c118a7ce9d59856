/** Options that fill a request body, as a table keyed by field. A field that the API lacks is a compile error. */

import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { Cli } from '../cli.ts';

type KeysOf<T> = T extends readonly unknown[] ? never : T extends object ? keyof T & string : never;

/** `plan`, or `estimate.hours` for a nested field. */
type Field<Body> = Body extends unknown
  ? { [Key in keyof Body & string]-?: Key | `${Key}.${KeysOf<Body[Key]>}` }[keyof Body & string]
  : never;

export type BodyOption = {
  /** In commander's syntax: `--plan <text>`. */
  flags: string;
  required?: boolean;
  choices?: readonly string[];
  /** The option may be given several times, and the field is a list. */
  repeat?: boolean;
  /** With `repeat`: `parse` returns objects, which are merged into one. */
  entries?: boolean;
  /** Throws `InvalidArgumentError`. By default the value is the text itself. */
  parse?: (text: string, now: number) => unknown;
};

export type BodyOptions<Body> = { readonly [Name in Field<Body>]?: string | BodyOption };

export const required = (flags: string, more?: Omit<BodyOption, 'flags'>): BodyOption => ({
  flags,
  required: true,
  ...more,
});

const optionOf = (spec: BodyOption, now: () => number): Option => {
  const { flags, required = false, choices, repeat, parse = (text) => text } = spec;
  const option = new Option<string>(flags);
  option.makeOptionMandatory(required);
  if (choices) option.choices(choices);
  else
    option.argParser<unknown>((text, before) =>
      repeat ? [before ?? [], parse(text, now())].flat() : parse(text, now()),
    );
  return option;
};

/** Adds the options to a command and returns a function that reads the body. The API validates the values. */
export const bodyOptions = <Body>(
  command: CommandUnknownOpts,
  cli: Cli,
  specs: BodyOptions<Body>,
): (() => Body) => {
  const fields = Object.entries<string | BodyOption | undefined>(specs).map(([path, spec = '']) => {
    const option = optionOf(typeof spec === 'string' ? { flags: spec } : spec, cli.now);
    command.addOption(option);
    return { path, name: option.attributeName(), entries: typeof spec !== 'string' && spec.entries };
  });
  return () => {
    const body: Record<string, unknown> = {};
    for (const { path, name, entries } of fields) {
      const given = command.getOptionValue(name);
      const value = entries && Array.isArray(given) ? Object.assign({}, ...given) : given;
      const [field = '', nested] = path.split('.');
      if (value !== undefined)
        body[field] = nested === undefined ? value : { ...Object(body[field]), [nested]: value };
    }
    return body as Body;
  };
};

/** `Object.keys` for a table whose keys are all known. */
export const keysOf = <Key extends string>(table: Record<Key, unknown>): Key[] => Object.keys(table) as Key[];
