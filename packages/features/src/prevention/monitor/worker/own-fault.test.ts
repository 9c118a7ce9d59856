import { expect, test } from 'vitest';
import { ownFaultFilter } from './own-fault.ts';

const probe = { how: 'tcp', timeoutMs: 1_000 };
const found = (evidence, more = {}) => ({ at: 100_000, tookMs: 1_000, outcome: 'failed', evidence, ...more });
const outcomes = (filter, evidence) =>
  [...'abcdef'].map((customer) => filter(customer, probe, found(evidence)).outcome);

test('a worker that reaches no customer at all blames itself, unless somebody has just answered', () => {
  const filter = ownFaultFilter();
  expect(outcomes(filter, 'timed out').slice(3)).toEqual(['failed', 'refused', 'refused']);
  filter('g', probe, found('', { outcome: 'ok' }));
  expect(outcomes(filter, 'timed out')).not.toContain('refused');
  expect(outcomes(ownFaultFilter(), 'GET / returned 503')).not.toContain('refused');
});

test('a probe that outlasted its timeout by far says that the worker was frozen', () => {
  expect(ownFaultFilter()('a', probe, found('timed out', { tookMs: 60_000 })).outcome).toBe('refused');
});
