/** PostgreSQL for the test of generated sites. */
import pg from 'pg';
import { run } from './platform.ts';

const connect = async (url) => {
  const client = new pg.Client(url);
  // The next query reports a session that was ended.
  client.on('error', () => undefined);
  await client.connect();
  return {
    query: async (text) => (await client.query({ text, rowMode: 'array' })).rows,
    close: () => client.end(),
  };
};

/** The reg* types hold object ids, which a restore renumbers. */
const types = `SELECT format_type(oid, NULL) FROM pg_type WHERE typnamespace = 'pg_catalog'::regnamespace
  AND typtype IN ('b', 'r', 'm') AND typsend <> 0 AND typname !~ '^_?(reg|aclitem|gtsvector)'
  AND typelem NOT IN (SELECT oid FROM pg_type WHERE typtype = 'c') ORDER BY 1`;

const object = (type, name, definition, create = '') => [
  `${create}CREATE ${type} ${name} ${definition}`,
  `DROP ${type} ${name}`,
];

export const postgresEngine = {
  name: 'postgresql',
  connect,
  key: 'int GENERATED ALWAYS AS IDENTITY PRIMARY KEY',
  password: 'PASSWORD',
  tableOptions: ['', 'WITH (fillfactor = 70)'],
  literals: [],
  client: 'psql "$DATABASE_URL" -qc "$1"',
  columnTypes: async (session) => (await session.query(types)).flat(),
  objectTypes: async (_, url) =>
    (await run('psql', [url, '-c', '\\h']))
      .match(/(?<=CREATE )(TEXT SEARCH \w+|(\w+ ?)+)/g)
      .map((name) => name.trim()),
  /** How to create each, and how to damage it. */
  objects: {
    'AGGREGATE': object('AGGREGATE', 'own_sum (int)', '(sfunc = int4pl, stype = int)'),
    'CAST': object('CAST', '(own_grade AS int)', 'WITH INOUT', "CREATE TYPE own_grade AS ENUM ('1');"),
    'COLLATION': object('COLLATION', 'own_collation', 'FROM "C"'),
    'CONVERSION': object('CONVERSION', 'own_conversion', "FOR 'LATIN1' TO 'UTF8' FROM iso8859_1_to_utf8"),
    'DOMAIN': object('DOMAIN', 'own_domain', 'int CHECK (VALUE BETWEEN 1 AND 5 AND VALUE <> 3)'),
    'EXTENSION': object('EXTENSION', 'citext', ''),
    'FUNCTION': object('FUNCTION', 'own_function ()', 'RETURNS int RETURN 1'),
    'INDEX': object('INDEX', 'own_code', "ON lot (lower(code)) WHERE code IN ('a', 'b')"),
    'MATERIALIZED VIEW': object('MATERIALIZED VIEW', 'own_copy', 'AS SELECT id FROM lot'),
    'OPERATOR': [
      'CREATE OPERATOR === (function = int4eq, leftarg = int, rightarg = int)',
      'DROP OPERATOR === (int, int)',
    ],
    'POLICY': object('POLICY', 'own_policy ON lot', 'USING (id > 0)'),
    'PROCEDURE': object('PROCEDURE', 'own_procedure ()', "LANGUAGE sql AS 'SELECT 1'"),
    'PUBLICATION': object('PUBLICATION', 'own_publication', 'FOR TABLE lot'),
    'RULE': ['CREATE RULE own_rule AS ON DELETE TO lot DO NOTIFY lots', 'DROP RULE own_rule ON lot'],
    'SCHEMA': object('SCHEMA', 'own_schema', ''),
    'SEQUENCE': [
      "CREATE SEQUENCE own_sequence; SELECT setval('own_sequence', 9)",
      'ALTER SEQUENCE own_sequence RESTART',
    ],
    'STATISTICS': object('STATISTICS', 'own_statistics', 'ON id, code FROM lot'),
    'TABLE': object(
      'TABLE',
      'own_part',
      'PARTITION OF parted DEFAULT',
      'CREATE TABLE parted (id int) PARTITION BY LIST (id);',
    ),
    'TABLE AS': object('TABLE', 'extra', 'AS SELECT 1 AS id'),
    'TEXT SEARCH CONFIGURATION': object('TEXT SEARCH CONFIGURATION', 'own_search', '(COPY = simple)'),
    'TEXT SEARCH DICTIONARY': object('TEXT SEARCH DICTIONARY', 'own_words', '(TEMPLATE = simple)'),
    'TRIGGER': [
      'CREATE TRIGGER own_trigger BEFORE UPDATE ON lot FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()',
      'ALTER TABLE lot DISABLE TRIGGER own_trigger',
    ],
    'TYPE': object('TYPE', 'own_type', 'AS (a int, b text)'),
    'VIEW': object('VIEW', 'own_view', "AS SELECT id FROM lot WHERE code IN ('a', 'b')"),
  },
  /** These belong to the server, or need a superuser. */
  leftOut: [
    ...'DATABASE,GROUP,ROLE,USER,TABLESPACE,SUBSCRIPTION,ACCESS METHOD,EVENT TRIGGER,LANGUAGE,TRANSFORM,SERVER,USER MAPPING'.split(
      ',',
    ),
    ...'FOREIGN DATA WRAPPER,FOREIGN TABLE,OPERATOR CLASS,OPERATOR FAMILY,TEXT SEARCH PARSER,TEXT SEARCH TEMPLATE'.split(
      ',',
    ),
  ],
  createSite: async (admin, id, databases, mayHold = true) => {
    await admin.query(
      `CREATE USER ${id} CREATEDB PASSWORD 'pw' ${mayHold ? 'IN ROLE pg_signal_backend' : ''}; CREATE USER ${id}mes PASSWORD 'pw'`,
    );
    for (const name of databases) await admin.query(`CREATE DATABASE ${name} OWNER ${id}`);
  },
  configure: async (admin, settings) => {
    for (const [name, value] of Object.entries(settings))
      await admin.query(`ALTER ROLE ALL SET ${name} = '${value}'`);
  },
  state: async (url, bin) => {
    const { query, close } = await connect(url);
    const dump = await run(`${bin}/pg_dump`, ['--schema-only', '--encoding=UTF8', '--create', url]);
    // The server words IN and BETWEEN differently once they have been restored.
    const schema = dump
      .replaceAll(/^\\(un)?restrict .*/gm, '')
      .replaceAll(/CHECK .*/g, (check) => check.replaceAll(/[()]/g, ''))
      .replaceAll(/ANY \(.*/g, (list) => list.match(/'\w'/g));
    const state = {
      schema,
      counters: await query(
        "SELECT sequencename, last_value FROM pg_sequences WHERE sequencename !~ '^receipt' ORDER BY 1",
      ),
    };
    for (const [table] of await query("SELECT relname FROM pg_stat_user_tables WHERE relname <> 'receipt'"))
      state[table] = await query(`SELECT encode(record_send(t), 'hex') FROM ${table} t ORDER BY id`);
    await close();
    return state;
  },
  savedRows: (copy, bin) => run(`${bin}/pg_restore`, ['-f-', '-treceipt', `${copy}/database.dump`]),
};
