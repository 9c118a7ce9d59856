/** The columns that a sheet may have for each register, derived from the register's schema. */
import { type RegisterName, registerId, registers } from '@perennial/domain/customers/register/schema';
import { z } from 'zod';

type Schema = z.core.JSONSchema.JSONSchema;

export type ColumnType =
  | 'text'
  /** Text that is typed in ASCII: a phone number, a URL, a version. */
  | 'code'
  | 'id'
  | 'choice'
  | 'flag'
  | 'integer'
  | 'date'
  | 'time'
  | 'instant'
  | 'dateOrInstant'
  | 'timeZone'
  | 'json';

/** For a list, `type` is that of its items. */
export type Column = { type: ColumnType; isList: boolean; choices: string[] };

/** Types that JSON Schema does not show. */
const byName: Record<string, ColumnType> = {
  'timeZone': 'timeZone',
  'on': 'date',
  'product': 'id',
  'when.from': 'dateOrInstant',
  'when.to': 'dateOrInstant',
  'handover': 'time',
  'quietHours.from': 'time',
  'quietHours.to': 'time',
  ...Object.fromEntries(
    [
      'contacts.email',
      'contacts.phone',
      'url',
      'prometheus',
      'version',
      'installedVersion',
      'connection',
    ].map((name): [string, ColumnType] => [name, 'code']),
  ),
};

const idPattern = z.toJSONSchema(registerId).pattern;

const schemaOf = (value: unknown): Schema =>
  typeof value === 'object' && value !== null ? { ...value } : {};

const choicesOf = (schema: Schema): string[] =>
  (schema.enum ?? (schema.const === undefined ? [] : [schema.const])).map(String);

const typeOf = (schema: Schema): ColumnType => {
  if (choicesOf(schema).length > 0) return 'choice';
  if (schema.type === 'boolean') return 'flag';
  if (schema.type === 'integer') return 'integer';
  if (schema.type !== 'string') return 'json';
  if (schema.format === 'date') return 'date';
  if (schema.format === 'date-time') return 'instant';
  return schema.pattern === idPattern ? 'id' : 'text';
};

const columnOf = (name: string, schema: Schema): Column => {
  const items = schemaOf(schema.items);
  const isList = items.type === 'string';
  const own = isList ? items : schema;
  return { type: byName[name] ?? typeOf(own), isList, choices: choicesOf(own) };
};

/** The members of an object, of each variant of a union, or of a record with fixed keys. */
const membersOf = (schema: Schema): [string, unknown][] => [
  ...Object.entries(schema.properties ?? {}),
  ...(schema.oneOf ?? []).flatMap(membersOf),
  ...choicesOf(schemaOf(schema.propertyNames)).map((key): [string, unknown] => [
    key,
    schema.additionalProperties,
  ]),
];

const derive = (register: RegisterName): Map<string, Column> => {
  const columns = new Map<string, Column>();
  const row = z.toJSONSchema(registers[register], { io: 'input', unrepresentable: 'any' });
  for (const [field, value] of membersOf(row)) {
    const schema = schemaOf(value);
    columns.set(field, columnOf(field, schema));
    // Customers and sites keep a list of contacts; a sheet's row describes one of them.
    for (const [member, inner] of membersOf(
      field === 'contacts' && schema.items ? schemaOf(schema.items) : schema,
    )) {
      const name = `${field}.${member}`;
      const column = columnOf(name, schemaOf(inner));
      columns.set(name, { ...column, choices: [...(columns.get(name)?.choices ?? []), ...column.choices] });
    }
  }
  return columns;
};

const derived = new Map<RegisterName, Map<string, Column>>();

/** By name; a member of a nested object is dotted, as `contacts.phone`. */
export const columnsOf = (register: RegisterName): ReadonlyMap<string, Column> => {
  const columns = derived.get(register) ?? derive(register);
  derived.set(register, columns);
  return columns;
};
