/** Fills a database from its server's own lists of column and object types. */
import { pick } from '@perennial/testkit/random';

/** A type gets those that the server accepts for it. */
const texts = [
  '0',
  '1',
  '-1',
  '-0',
  '127',
  '2155',
  '123456.75',
  '1234567',
  '16777215',
  '0.1',
  '1e-38',
  '3.4e38',
  '9007199254740993',

  '0.30000000000000004',
  'NaN',
  'infinity',
  '',
  ' ',
  'a',
  "it''s",
  '批次\r\n😀\t',
  '\\\\x00ff',
  '\\x00ff5c',
  'a,b',
  'NULL',

  '2026-02-28',
  '2026-02-28 23:59:59.999999',
  '23:59:59.5',
  '1 mon -2 days',
  '[1,5)',
  'empty',
  '{}',
  '{1,2,3}',
  '{NULL}',
  '[0.1,2]',

  '{"a": 1.10, "b": [1e2, 12345678901234567890]}',
  '(0.1,2)',
  '((0,0),(1,0.1))',
  '<(0,0),1>',
  '(1,2)',
  '<a>1</a>',
  '$.a',
  '1/A',
  '192.0.2.1',
  '2001:db8::1',
  '08:00:2b:01:02:03',
  'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11',
  '10:20:',
].map((text) => `'${text}'`);

const accepts = (session, sql) =>
  session.query(sql).then(
    () => true,
    () => false,
  );

/** Returns each column type that the server knows, with the literals that it takes. */
export const discoverTypes = async (session, engine) => {
  const found = new Map();
  for (const type of await engine.columnTypes(session)) {
    if (!(await accepts(session, `CREATE TEMPORARY TABLE sample (value ${type} NULL)`))) continue;
    const values = [];
    for (const value of [...texts, ...engine.literals])
      if (await accepts(session, `INSERT INTO sample VALUES (${value})`)) values.push(value);
    await session.query('DROP TABLE sample');
    if (values.length > 0) found.set(type, ['NULL', ...values]);
  }
  return found;
};

/** Spreads the types over tables with and without a key. Every literal is used once. */
export const tablesOf = (random, types, { tableOptions }) =>
  [...Map.groupBy(types, () => Math.floor(random() * 6))].flatMap(([n, columns]) => {
    const shifts = columns.map(() => Math.floor(random() * 50));
    const length = Math.max(...columns.map(([, values]) => values.length));
    const rowOf = (id) =>
      `(${id}, ${columns.map(([, values], i) => values[(id + shifts[i]) % values.length])})`;
    const definitions = columns.map(([type], i) => `c${i} ${type} NULL`);
    return [
      `CREATE TABLE own_${n} (id int ${pick(random, ['PRIMARY KEY', ''])}, ${definitions}) ${pick(random, tableOptions)}`,
      ...Array.from({ length }, (_, id) => `INSERT INTO own_${n} VALUES ${rowOf(id)}`),
    ];
  });

/** @throws for a type that the server can create, and that the test neither builds nor leaves out by name. */
export const objectsOf = (names, { objects, leftOut }) =>
  names.flatMap((name) => {
    if (objects[name]) return [objects[name]];
    if (leftOut.includes(name)) return [];
    throw new Error(`No example of CREATE ${name}; the server has ${names}`);
  });
