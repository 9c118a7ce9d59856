import { bytesOf, maxPayloadBytes } from '@perennial/domain/platform/flow/parts/rules';
import { expect, test } from 'vitest';
import { capped, shortened } from './capped.ts';

const many = (count: number) =>
  Array.from({ length: count }, (_, i) => ({
    id: `check-${i}-${'x'.repeat(40)}`,
    evidence: '"有 1 行与之前不同"'.repeat(30),
  }));

test('findings fit into a payload beside the rest of the answer; those left out are counted', () => {
  const beside = { tables: many(40) };
  const kept = capped(many(200), beside);
  expect(bytesOf({ findings: kept, ...beside })).toBeLessThanOrEqual(maxPayloadBytes);
  expect(kept.at(-1)?.evidence).toMatch(new RegExp(`^${200 - kept.length} more findings are not shown`));
  expect(capped(many(3))).toHaveLength(3);
});

test('the largest plan keeps every result, with as much evidence as fits', () => {
  const measured = Object.fromEntries(many(200).map(({ id }) => [id, '17']));
  const results = shortened(many(500), { measured });
  expect(results.map(({ id }) => id)).toEqual(many(500).map(({ id }) => id));
  expect(bytesOf({ results, measured })).toBeLessThanOrEqual(maxPayloadBytes + 100);
  const [first] = shortened([{ evidence: '17 rows' }]);
  expect(first?.evidence).toBe('17 rows');
});
