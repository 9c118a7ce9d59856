import { describe, expect, test } from 'vitest';
import { staleNamesIn } from './program-references.ts';

const columns = new Map(Object.entries({ stock: ['id', 'remark'], log: ['id', 'memo'] }));
const removed = [{ table: 'stock', column: 'memo' }, { table: 'bin' }];

describe.each(['mysql', 'postgresql'])('%s', (engine) => {
  const found = (body, names = removed) =>
    staleNamesIn({ body, parameters: [], table: 'stock' }, names, { engine, home: 'erp', columns }).map(
      ({ isCertain }) => isCertain,
    );

  test.each([
    'INSERT INTO log (memo) VALUES (NEW.Memo)',
    'DECLARE memo text; UPDATE stock SET id = 1, memo = memo',
    'INSERT INTO log (memo) SELECT memo FROM erp.stock',
    'INSERT INTO stock (id, memo) SELECT * FROM log',
    'SELECT s.memo FROM log l, stock AS s',
    'DELETE FROM bin',
  ])('is broken: %s', (body) => expect(found(body)).toEqual([true]));

  test.each([
    "SELECT 'it''s memo' /* NEW.memo */ FROM stock -- JOIN bin",
    'INSERT INTO log (memo) SELECT remark AS memo FROM stock',
    'SELECT l.memo FROM log l JOIN stock ON true; SELECT memo FROM log',
    'UPDATE log SET memo = (SELECT remark FROM stock)',
    'SELECT memo, EXTRACT(day FROM bin) FROM other.stock; DROP TABLE IF EXISTS bin',
  ])('is valid: %s', (body) => expect(found(body)).toEqual([]));

  test.each([
    "EXECUTE 'SELECT memo FROM stock'",
    'SELECT memo FROM log WHERE id IN (SELECT id FROM stock)',
    'DECLARE a, memo text; SELECT id FROM stock WHERE remark = memo',
    'SELECT remark memo FROM stock ORDER BY memo',
    'CREATE TEMPORARY TABLE bin (id int); DELETE FROM bin',
    "IF TG_TABLE_NAME = 'log' THEN RETURN NEW.memo; END IF",
  ])('is uncertain: %s', (body) => expect(found(body)).toEqual([false]));

  test('a column that only changed its case still exists', () =>
    expect(found('SELECT NEW.Remark', [{ table: 'stock', column: 'Remark' }])).toEqual([]));
});
