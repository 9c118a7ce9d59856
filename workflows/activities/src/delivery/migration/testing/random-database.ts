/** Random tables, rows and user operations for each source engine. */
import * as mysql from '@perennial/connectors/database/mysql/identifier';
import * as postgres from '@perennial/connectors/database/postgres/identifier';
import * as fc from 'fast-check';

export type Engine = 'postgres' | 'mysql';
type Kind = { postgres: string; mysql: string; target: string; keys: boolean };
type Valued = Kind & { values: fc.Arbitrary<string> };

const pad = (n: number, size: number): string => `${n}`.padStart(size, '0');
const date = fc
  .date({ min: new Date('1900-01-01'), max: new Date('2099-12-31'), noInvalidDate: true })
  .map((day) => day.toISOString().slice(0, 10));
const time = fc.nat({ max: 86_399 }).map((s) => new Date(s * 1_000).toISOString().slice(11, 19));
const utf8mb4 = 'CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin';
/** NUL has no place in PostgreSQL: that is a case of its own. */
const letters = (size: number) =>
  fc
    .string({
      unit: fc.oneof(
        fc.constantFrom(...'aA0 \t\n\\\'"客é𠂇%;', '\\N', '\u00a0'),
        fc.string({ unit: 'binary', minLength: 1, maxLength: 1 }),
      ),
      maxLength: size,
    })
    .map((text) => text.replaceAll('\0', '').slice(0, size).toWellFormed());

const valued: readonly Valued[] = [
  { postgres: 'integer', mysql: 'int', target: 'bigint', keys: true, values: fc.integer().map(String) },
  {
    postgres: 'bigint',
    mysql: 'bigint',
    target: 'bigint',
    keys: true,
    values: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map(String),
  },
  {
    postgres: 'numeric(18,6)',
    mysql: 'decimal(18,6)',
    target: 'numeric(18,6)',
    keys: false,
    values: fc.tuple(fc.integer(), fc.nat({ max: 999_999 })).map(([n, part]) => `${n}.${pad(part, 6)}`),
  },
  { postgres: 'text', mysql: `longtext ${utf8mb4}`, target: 'text', keys: false, values: letters(30) },
  {
    postgres: 'character varying(20)',
    mysql: `varchar(20) ${utf8mb4}`,
    target: 'character varying(20)',
    keys: true,
    values: letters(10),
  },
  { postgres: 'date', mysql: 'date', target: 'date', keys: true, values: date },
  {
    postgres: 'timestamp',
    mysql: 'datetime(6)',
    target: 'timestamp',
    keys: false,
    values: fc.tuple(date, time, fc.nat({ max: 999_999 })).map(([d, t, part]) => `${d} ${t}.${pad(part, 6)}`),
  },
  {
    postgres: 'smallint',
    mysql: 'smallint',
    target: 'smallint',
    keys: false,
    values: fc.integer({ min: -32_768, max: 32_767 }).map(String),
  },
  {
    postgres: 'double precision',
    mysql: 'double',
    target: 'double precision',
    keys: false,
    values: fc
      .double({ noNaN: true, noDefaultInfinity: true, min: -1e100, max: 1e100 })
      .filter((n) => n === 0 || Math.abs(n) > 1e-100)
      .map((n) => `${n + 0}`),
  },
  {
    postgres: 'bytea',
    mysql: 'longblob',
    target: 'bytea',
    keys: false,
    values: fc.uint8Array({ maxLength: 12 }).map((bytes) => `\\x${Buffer.from(bytes).toString('hex')}`),
  },
];

/** Omits the value generators, which a failure report cannot print. */
const kinds: readonly Kind[] = valued.map(({ values: _, ...kind }) => kind);
const valuesOf = new Map(kinds.map((kind, i) => [kind, valued[i]?.values ?? fc.constant('')]));

export type Column = { name: string; kind: Kind; nullable: boolean };
export type Row = readonly (string | null)[];
/**
 * The first `key` columns are its key; `declared`: the source knows it. `refers`: the column that holds the key of a row of
 * the same table. `spare`: rows that users have yet to enter.
 */
export type Table = {
  name: string;
  columns: Column[];
  key: number;
  declared: boolean;
  refers?: number;
  rows: Row[];
  spare: Row[];
};

const words = [
  'item',
  'Order',
  'select',
  '客户 名称',
  'a"b',
  "it's",
  'x`y',
  'é',
  'Größe',
  '%s',
  'from',
  'UPPER',
  '库存',
];
/** Numbered, so that no two are alike once case and signs are left out. */
const nameOf = (i: number, words: string): string => `${words} ${i}q`;

const columnsArb = fc
  .oneof({ weight: 6, arbitrary: fc.integer({ min: 1, max: 9 }) }, { weight: 1, arbitrary: fc.constant(99) })
  .chain((count) =>
    fc.array(fc.tuple(fc.constantFrom(...kinds), fc.boolean(), fc.constantFrom(...words)), {
      minLength: count,
      maxLength: count,
    }),
  );

const keyArb = fc.array(fc.constantFrom(...kinds.filter(({ keys }) => keys)), { minLength: 1, maxLength: 3 });

const cellOf = ({ kind, nullable }: Column): fc.Arbitrary<string | null> => {
  const values = valuesOf.get(kind) ?? fc.constant('');
  return nullable ? fc.option(values, { freq: 4 }) : values;
};

/** As the target tells keys apart. */
export const keyOf = ({ key }: Pick<Table, 'key'>, row: Row): string => JSON.stringify(row.slice(0, key));

const tableArb = (i: number): fc.Arbitrary<Table> =>
  fc
    .record({
      keys: keyArb,
      rest: columnsArb,
      word: fc.constantFrom(...words),
      declared: fc.boolean(),
      tree: fc.boolean(),
    })
    .chain(({ keys, rest, word, declared, tree }) => {
      const [own] = keys;
      const isTree = tree && keys.length === 1 && own !== undefined;
      const columns: Column[] = [
        ...keys.map((kind, n): Column => ({ name: nameOf(n, 'key'), kind, nullable: false })),
        ...rest.map(([kind, nullable, name], n): Column => ({ name: nameOf(n + 10, name), kind, nullable })),
        ...(isTree ? [{ name: nameOf(200, 'parent'), kind: own, nullable: true }] : []),
      ];
      const table: Omit<Table, 'rows' | 'spare'> = {
        name: nameOf(i, word),
        columns,
        key: keys.length,
        declared: declared || i === 0,
        ...(isTree ? { refers: columns.length - 1 } : {}),
      };
      const rows = fc.uniqueArray(fc.tuple(...columns.map(cellOf)), {
        maxLength: rest.length > 50 ? 12 : 60,
        selector: (row) => keyOf(table, row),
      });
      const links = fc.array(fc.option(fc.nat()), { minLength: 60, maxLength: 60 });
      return fc.tuple(rows, links).map(([made, to]): Table => {
        const there = made.slice(0, Math.ceil((made.length * 2) / 3));
        const linked = there.map((row, n): Row => {
          const link = to[n] ?? null;
          return isTree
            ? [...row.slice(0, -1), link === null ? null : (there[link % there.length]?.[0] ?? null)]
            : row;
        });
        // Rows that are inserted later have no parent reference.
        const spare = made
          .slice(there.length)
          .map((row): Row => (isTree ? [...row.slice(0, -1), null] : row));
        return { ...table, rows: linked, spare };
      });
    });

export const databases: fc.Arbitrary<Table[]> = fc
  .integer({ min: 1, max: 4 })
  .chain((count) => fc.tuple(...Array.from({ length: count }, (_, i) => tableArb(i))));

const literals = { postgres: postgres.literal, mysql: mysql.literal } as const;
const idents = { postgres: postgres.ident, mysql: mysql.ident } as const;

const valueSql = (engine: Engine, { kind }: Column, value: string | null): string => {
  if (value === null) return 'NULL';
  // As text a number is compared as a float.
  if (/int$/.test(kind.target)) return value;
  if (engine === 'mysql' && kind.target === 'bytea')
    return mysql.binaryLiteral(Buffer.from(value.slice(2), 'hex'));
  return literals[engine](value);
};

const keyNames = (engine: Engine, { columns, key }: Table): string =>
  columns
    .slice(0, key)
    .map(({ name }) => idents[engine](name))
    .join(', ');

export const createSource = (engine: Engine, table: Table): string => {
  const columns = table.columns.map(
    ({ name, kind, nullable }) => `${idents[engine](name)} ${kind[engine]} ${nullable ? '' : 'NOT '}NULL`,
  );
  const key = table.declared ? [`PRIMARY KEY (${keyNames(engine, table)})`] : [];
  return `CREATE TABLE ${idents[engine](table.name)} (${[...columns, ...key].join(', ')})`;
};

/** `bare`: the columns alone, to hold what is expected. */
export const createTarget = (table: Table, schema: string, bare = false): string => {
  const { ident, qualified } = postgres;
  const columns = table.columns.map(
    ({ name, kind, nullable }) => `${ident(name)} ${kind.target}${nullable ? '' : ' NOT NULL'}`,
  );
  const name = qualified(schema, table.name);
  const parent = table.columns[table.refers ?? -1];
  const constraints = [
    `PRIMARY KEY (${keyNames('postgres', table)})`,
    // Some check their references only as they commit.
    ...(parent === undefined
      ? []
      : [
          `FOREIGN KEY (${ident(parent.name)}) REFERENCES ${name}${table.columns.length % 2 === 0 ? ' DEFERRABLE INITIALLY DEFERRED' : ''}`,
        ]),
  ];
  return `CREATE TABLE ${name} (${[...columns, ...(bare ? [] : constraints)].join(', ')})`;
};

const tupleOf = (engine: Engine, { columns }: Table, row: Row): string =>
  `(${columns.map((column, i) => valueSql(engine, column, row[i] ?? null)).join(', ')})`;

export const insertInto = (engine: Engine, name: string, table: Table, rows: readonly Row[]): string[] =>
  rows.length === 0
    ? []
    : [`INSERT INTO ${name} VALUES ${rows.map((row) => tupleOf(engine, table, row)).join(', ')}`];

const whereKey = (engine: Engine, { columns, key }: Table, row: Row): string =>
  columns
    .slice(0, key)
    .map((column, i) => `${idents[engine](column.name)} = ${valueSql(engine, column, row[i] ?? null)}`)
    .join(' AND ');

export const deleteFrom = (engine: Engine, table: Table, row: Row): string =>
  `DELETE FROM ${idents[engine](table.name)} WHERE ${whereKey(engine, table, row)}`;

export const updateIn = (engine: Engine, table: Table, row: Row, to: Row): string => {
  const set = table.columns.map(
    (column, i) => `${idents[engine](column.name)} = ${valueSql(engine, column, to[i] ?? null)}`,
  );
  return `UPDATE ${idents[engine](table.name)} SET ${set.join(', ')} WHERE ${whereKey(engine, table, row)}`;
};
