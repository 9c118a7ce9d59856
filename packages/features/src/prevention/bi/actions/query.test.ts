import { notSigned } from '@perennial/connectors/gateway/check';
import { expect, test } from 'vitest';
import { readMapping } from '../rules/mapping.ts';
import { figuresAt, settingOf } from './query.ts';

test('an agent runs the statement of an older check set until a new one is signed', async () => {
  const sql = 'SELECT day, numerator, denominator FROM counts WHERE day <= :to';
  const { file } = readMapping({ product: 'erp', engine: 'mysql', metrics: { 'stock-accuracy': { sql } } });
  const answer = ({ probe }) =>
    probe.query.includes('WHERE day <= CAST(? AS date)')
      ? { outcome: 'ok', evidence: '', rows: [['2025-12', '', '1', '2', null, '0']] }
      : { outcome: 'refused', evidence: notSigned };
  const setting = { ...settingOf({ timeZone: 'UTC' }, '2025-12', Date.UTC(2026, 1)), file };
  const runQueries = async ({ queries }) => queries.map(answer);
  expect(
    await figuresAt({ runQueries }, 'north', setting, [{ metric: 'stock-accuracy', by: 'month' }]),
  ).toMatchObject([{ value: 50 }]);
});
