import { expect, test } from 'vitest';
import { maskLogEntry } from './mask-log.ts';
import { maskSql } from './mask-sql.ts';

const statements = [
  "select * from lot where a = 'it''s PRIVATE' and b = 13800001111",
  String.raw`select * from lot where a = E'it\'s PRIVATE' and b = 'PRIVATE'`,
  String.raw`select * from lot where a = 'C:\' and b = 'PRIVATE'`,
  "select * from lot where a = $$PRIVATE'$$ and b = $x$ $$ PRIVATE $x$",
  "select * from lot where a = 'cut PRIVATE",
  'select * from lot where a = $x$cut PRIVATE',
  "select * from lot /* it's PRIVATE */ where a = 'PRIVATE' -- PRIVATE",
  'select * from lot /* a /* b */ PRIVATE */',
  "select * from lot # it's PRIVATE\n where a = 'PRIVATE'",
  "select * from lot where a #>> 'x\nPRIVATE' = 0x13800001111",
  "update lot\nset a = 'one\nPRIVATE', b = -1.13800001111e3",
  'update lot set phone=13800001111',
];
const leak = /PRIVATE|13800001111/;

test.each(statements)('no value is left of %s', (sql) => {
  const entries = [`09:02:00 ERROR can't post: ${sql}`, JSON.stringify({ level: 'error', sql })];
  for (const masked of [maskSql(sql, 'mysql'), maskSql(sql, 'postgresql'), ...entries.map(maskLogEntry)]) {
    expect(masked).toContain('lot');
    expect(masked).not.toMatch(leak);
  }
});

test('names stay, and double quotes follow the engine', () => {
  const sql = 'select t1.批号, `a 1` from t1 where "b" = $1 limit 5';
  expect(maskSql(sql, 'postgresql')).toBe(sql.replace('5', '?'));
  expect(maskSql(sql, 'mysql')).toBe('select t1.批号, `a 1` from t1 where ? = $1 limit ?');
});

test.each([
  'connect mysql://erp:PRI@PRIVATE@db/erp',
  'jdbc:mysql://db/erp?user=erp&password=PRIVATE',
  'DB_PASSWORD = "a PRIVATE"',
  "{'password': 'PRIVATE'}",
  '{"accessToken":"PRIVATE","params":[13800001111]}',
  '{"password":"cut PRIVATE',
  'sql: select 1 {"password":"PRIVATE"}',
  'failed {"sql":"select 1","password":"PRIVATE"}',
  'select 1 failed, password=12!PRIVATE',
  'Authorization: Basic PRIVATE',
  '登录失败，密码：PRIVATE',
  'mysqldump -uroot -pPRIVATE erp',
  "Duplicate entry 'O'PRIVATE' for key 'name'",
  'DETAIL:  Key (phone)=(13800001111) already exists.',
  'Failing row contains (1, PRIVATE).',
  'invalid input syntax for type integer: "PRIVATE"',
  '==> Parameters: PRIVATE(String), 13800001111(Long)',
  "syntax to use near 'x', 'PRIVATE')' at line 1",
  "ALTER USER erp IDENTIFIED BY 'PRIVATE'",
])('a log does not keep the value in %s', (line) => expect(maskLogEntry(line)).not.toMatch(leak));

test('an ordinary entry stays readable', () => {
  const entry =
    "2027-01-05 09:02:00 ERROR 过账失败: can't get a connection in 30000 ms\n\tat erp.Post.run(Post.java:42)";
  expect(maskLogEntry(entry)).toBe(entry);
});
