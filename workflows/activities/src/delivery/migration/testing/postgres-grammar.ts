/**
 * Seeded schemas from the synopses of PostgreSQL's CREATE TABLE and CREATE SEQUENCE. Every schema has every production
 * once; the seed chooses their options and how they are combined. `@` stands for a table's name, `#` for a column's.
 */
import { sample } from '@perennial/testkit/sample';
import * as fc from 'fast-check';

const base = 'id int NOT NULL, n int NOT NULL';

const tableForms: readonly ((body: string) => string)[] = [
  (body) =>
    `CREATE TABLE @ (${body}, PRIMARY KEY (id) INCLUDE (n) WITH (fillfactor = 80)) USING heap WITH (fillfactor = 70)`,
  (body) =>
    `CREATE UNLOGGED TABLE IF NOT EXISTS @ (${body}, PRIMARY KEY (id)) WITHOUT OIDS TABLESPACE pg_default`,
  (body) => `CREATE TABLE @ (${body})`,
  (body) => `CREATE TABLE @ (${body}, UNIQUE NULLS NOT DISTINCT (id), CHECK (n > 0) NO INHERIT)`,
  (body) =>
    `CREATE TABLE @ (${body}, PRIMARY KEY (id), UNIQUE (id, n) DEFERRABLE INITIALLY DEFERRED, EXCLUDE USING btree (id WITH =) WHERE (n > 0))`,
  (body) => `CREATE TABLE @ (${body}, PRIMARY KEY (id)) PARTITION BY RANGE (id);
    CREATE TABLE @_a PARTITION OF @ FOR VALUES FROM (MINVALUE) TO (3); CREATE UNLOGGED TABLE @_b PARTITION OF @ (CHECK (n > 0)) DEFAULT`,
  (
    body,
  ) => `CREATE TABLE @ (${body}, PRIMARY KEY (id)) PARTITION BY LIST (id); CREATE TABLE @_a PARTITION OF @ FOR VALUES IN (1, 2);
    CREATE TABLE @_b PARTITION OF @ DEFAULT PARTITION BY HASH (id); CREATE TABLE @_c PARTITION OF @_b FOR VALUES WITH (MODULUS 1, REMAINDER 0)`,
  (body) =>
    `CREATE TABLE @_model (${body}, PRIMARY KEY (id)); CREATE TABLE @ (LIKE @_model INCLUDING ALL EXCLUDING COMMENTS)`,
  (body) =>
    `CREATE TABLE @_parent (${base}, kind text DEFAULT 'x'); CREATE TABLE @ (${body}, PRIMARY KEY (id)) INHERITS (@_parent)`,
];

/** Forms that fix their own columns. */
const wholeTables = [
  'CREATE TYPE @_type AS (id int, n int, m int); CREATE TABLE @ OF @_type (PRIMARY KEY (id), m WITH OPTIONS DEFAULT 7)',
  `CREATE TABLE @ (${base}, code int GENERATED ALWAYS AS (id * 10) STORED PRIMARY KEY)`,
  `CREATE TABLE @ (${base}, rate int GENERATED ALWAYS AS (n * 17) STORED, PRIMARY KEY (id)) PARTITION BY RANGE (id);
   CREATE TABLE @_a PARTITION OF @ FOR VALUES FROM (0) TO (3); CREATE TABLE @_b PARTITION OF @ (rate WITH OPTIONS GENERATED ALWAYS AS (n * 17 + id / 5) STORED) DEFAULT`,
  `CREATE SEQUENCE @_no; CREATE TABLE @ (${base}, item int8range DEFAULT int8range(nextval('@_no'), NULL),
   valid daterange DEFAULT '[2020-01-01,)', PRIMARY KEY (item, valid WITHOUT OVERLAPS))`,
];

const prelude = `CREATE TABLE unit (id int PRIMARY KEY); CREATE TABLE nothing (); CREATE TYPE mood AS ENUM ('好', 'it''s');
  CREATE DOMAIN amount AS numeric(8,2) DEFAULT 1.5 CHECK (VALUE > 0); CREATE DOMAIN price AS amount; CREATE TYPE pair AS (a int, b text);
  CREATE DOMAIN moment AS timestamptz; CREATE DOMAIN due AS moment; CREATE DOMAIN word AS text COLLATE "unicode"`;

const columnForms = [
  `text STORAGE EXTERNAL COMPRESSION pglz COLLATE "C" NULL DEFAULT '甲;\\'`,
  'int CONSTRAINT #_given NOT NULL DEFAULT 1 CHECK (# > 0)',
  'int DEFAULT -1 CHECK (# > 0) NOT ENFORCED',
  'int DEFAULT 1 REFERENCES unit MATCH FULL ON DELETE SET NULL (#) ON UPDATE SET DEFAULT DEFERRABLE',
  'int DEFAULT 99 REFERENCES unit NOT ENFORCED',
  'numeric GENERATED ALWAYS AS (n / 7.0) STORED',
  "char(6) GENERATED ALWAYS AS ('第' || n::text) VIRTUAL",
  'float8 NOT NULL GENERATED ALWAYS AS (sqrt(n))',
  "tsvector GENERATED ALWAYS AS (to_tsvector('simple', n::text)) STORED",
  'price',
  "due DEFAULT '2020-01-01 00:00+00'",
  "word DEFAULT 'a', #_sorted boolean GENERATED ALWAYS AS (# < 'B') STORED",
  "mood[] DEFAULT '{好,NULL}'",
  "pair DEFAULT ROW(1, 'a b')",
  'smallserial',
  "int4multirange DEFAULT '{[1,3),[5,9)}'",
];

export const postgresGrammar = (seed: number) => {
  const numbers = sample(fc.nat(), 1_000, seed);
  const below = (limit: number): number => (numbers.pop() ?? 0) % limit;
  const oneOf = (...choices: string[]): string => choices[below(choices.length)] ?? '';
  const options = (): string =>
    [
      `INCREMENT BY ${oneOf('1', '2', '7', '-1', '-3')}`,
      oneOf(
        'MINVALUE -900 MAXVALUE 900',
        'MINVALUE -900 MAXVALUE 900 START WITH 400 NO CYCLE',
        'MINVALUE -20 MAXVALUE 20 CYCLE',
      ),
      oneOf('', '', 'CACHE 4'),
    ].join(' ');
  const sequences = Array.from({ length: 12 }, (_, i) => `s${i}`);
  const columns = [
    ...columnForms,
    ...['ALWAYS', 'BY DEFAULT'].map((when) => `int GENERATED ${when} AS IDENTITY (${options()})`),
    ...['s0', 's0', 's1'].map((name) => `bigint DEFAULT nextval('${name}')`),
    "text DEFAULT 'SO' || nextval('s2') || '/' || nextval('s3')",
  ].map((form, i) => `# ${form}`.replaceAll('#', `c${i}`));
  const dealt = Map.groupBy(columns, () => below(tableForms.length));
  const tables = [
    ...tableForms.map((form, i) => form([base, ...(dealt.get(i) ?? [])].join(', '))),
    ...wholeTables,
  ];
  const names = tables.map((_, i) => `t${i}`);
  return {
    sequences,
    tables: names,
    ddl: [
      prelude,
      ...sequences.map(
        (name) =>
          `CREATE ${oneOf('', 'UNLOGGED')} SEQUENCE ${name} ${oneOf('', 'AS smallint', 'AS integer')} ${options()}`,
      ),
      ...tables.map((sql, i) => sql.replaceAll('@', `t${i}`)),
      // Not by a unique column, whose stored numbers a sequence skips on purpose.
      'ALTER SEQUENCE s4 OWNED BY t0.n',
      'INSERT INTO unit VALUES (1)',
    ].join(';\n'),
    /** Runs a statement on every table. */
    each: (sql: string): string => names.map((name) => sql.replaceAll('@', name)).join(';'),
    /** Leaves the sequences unused, used, set or restarted. */
    moveSequences: (): string =>
      sequences
        .map((name) =>
          oneOf(
            '',
            `SELECT nextval('${name}')`,
            `SELECT setval('${name}', 20, ${oneOf('true', 'false')})`,
            `ALTER SEQUENCE ${name} RESTART ${oneOf('', 'WITH -5')}`,
          ),
        )
        .join(';'),
  };
};
