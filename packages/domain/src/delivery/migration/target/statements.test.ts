import { expect, test } from 'vitest';
import { fitName, nameAllocator, sqlName } from './names.ts';
import { createdTables, isAllowed, parseKeyStatement, redirected, statementsOf } from './statements.ts';

test('a semicolon ends a statement only outside quotes and comments', () => {
  const statements = [`SELECT 'a;''b', "c;""d", E'\\';'`, 'SELECT $f$ ; $$ ; $f$ /* ; */', 'SELECT a$b$c'];
  expect(statementsOf(`-- first;\n${statements.join(';;\n')}`)).toEqual(statements);
});

test.each(['COMMIT', 'DROP TABLE a', '/* CREATE TABLE */ DELETE FROM a', 'DO $$ $$', 'CREATE ROLE a'])(
  '%s is not allowed',
  (statement) => expect(isAllowed(statement)).toBe(false),
);

test('created tables have the names that plans give them', () => {
  const script = `create table Item (); CREATE TABLE public."B c" (); CREATE TABLE IF NOT EXISTS sales.x ();
    CREATE TABLE "a.b" (); CREATE TABLE part PARTITION OF item DEFAULT`;
  expect(createdTables(script, 'public')).toEqual(['item', 'B c', 'sales.x', 'public.a.b']);
});

test('keys over plain columns are recognised', () => {
  expect(
    parseKeyStatement(
      'ALTER TABLE s.a ADD CONSTRAINT "F k" FOREIGN KEY (x,"Y") REFERENCES b(p, q) ON DELETE CASCADE',
      'public',
    ),
  ).toEqual({
    name: 'F k',
    table: 's.a',
    columns: ['x', 'Y'],
    parent: { table: 'b', columns: ['p', 'q'] },
  });
  expect(parseKeyStatement('CREATE UNIQUE INDEX u ON a (x) WHERE x > 0', 'public')).toBeUndefined();
});

test.each([
  [
    "CREATE TABLE s.s (a s.t DEFAULT nextval('s.q'::regclass), b text DEFAULT 's.q')",
    "CREATE TABLE r.s (a r.t DEFAULT nextval('r.q'::regclass), b text DEFAULT 's.q')",
  ],
  ["COMMENT ON COLUMN s.a IS 's.a'", "COMMENT ON COLUMN s.a IS 's.a'"],
  ['ALTER SEQUENCE "s".q OWNED BY s.s.a', 'ALTER SEQUENCE r.q OWNED BY r.s.a'],
  ['GRANT USAGE ON SCHEMA s TO app', 'GRANT USAGE ON SCHEMA r TO app'],
])('only schemas are redirected in %s', (statement, expected) => {
  expect(redirected(statement, (schema) => (schema === 's' ? 'r' : undefined))).toBe(expected);
});

test('long names end on a whole character within 63 bytes, and stay distinct', () => {
  const names = ['a', 'b'].map((end) => fitName(`x${'😀'.repeat(20)}${end}`));
  expect(names.map((name) => [Buffer.byteLength(name), name.isWellFormed()])).toEqual([
    [60, true],
    [60, true],
  ]);
  expect(new Set(names).size).toBe(2);
  const allocate = nameAllocator(['a']);
  expect([allocate('a'), allocate('a'), sqlName('user'), sqlName('a"')]).toEqual([
    'a_2',
    'a_3',
    '"user"',
    '"a"""',
  ]);
});
