import { expect, test } from 'vitest';
import { verifiedChecks } from './verified.ts';

const step = (id, verdict = 'passed', more = {}) => ({ id, verdict, stage: 'verify', ...more });

test.each([
  ['no regression test', [[step('up'), step('site.data')]], ['function pass', 'data pass']],
  ['an accepted failure', [[step('up')], [step('up', 'failed')]], ['function fail']],
  ['no result at one site', [[step('up')], [step('up', 'inconclusive')]], []],
  ['a result from before the upgrade', [[step('up', 'passed', { stage: 'pre-flight' })]], []],
  ['unread data', [[step('site.data', 'passed', { warning: true })]], []],
  ['no site', [], []],
])('a change claims only what was checked: %s', (_, sites, expected) => {
  const checks = verifiedChecks({ checks: [{ id: 'up' }] }, sites);
  expect(checks.map(({ kind, result }) => `${kind} ${result}`)).toEqual(expected);
});

test('a data check says so if it passes on its invariants alone', () => {
  const noteAfter = (compared) =>
    verifiedChecks({ invariants: [{ id: 'sum' }] }, [[step('sum'), compared]])[0].note;
  expect(noteAfter(step('site.data'))).toBeUndefined();
  expect(noteAfter(step('site.data', 'passed', { warning: true }))).toContain('invariants only');
});
