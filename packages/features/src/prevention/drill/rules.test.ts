import { expect, test } from 'vitest';
import { readStep, stepsOf } from './rules/checks.ts';
import { resultOf } from './rules.ts';

const planned = stepsOf({ checks: [{ id: 'lots', name: 'Lots' }], limitMinutes: 1, compares: {} });
const ran = (heartbeat = 940_000) =>
  planned.map((step, i) => ({
    ...step,
    outcome: 'passed',
    startedAt: i * 1_000,
    endedAt: i * 1_000 + 900,
    facts: { declared: '1000000', heartbeat: String(heartbeat), comparison: 'complete' },
  }));
const targets = (rpo = 60_000, rto = 4_900) => ({ rpo: { ms: rpo }, rto: { ms: rto } });

test('RTO ends with the last data check, and a target may be met exactly', () => {
  expect(resultOf(planned, ran(), targets())).toMatchObject({
    outcome: 'passed',
    rpoMs: 60_000,
    rtoMs: 4_900,
  });
  expect(resultOf(planned, ran(), targets(59_999, 4_899))).toMatchObject({
    outcome: 'failed',
    findings: ['rpoMissed', 'rtoMissed'],
  });
});

test.for(planned.map(({ id }) => id))(
  'a drill whose step %s is missing or inconclusive does not pass',
  (id) => {
    expect(
      resultOf(
        planned,
        ran().filter((step) => step.id !== id),
        targets(),
      ).outcome,
    ).toBe('inconclusive');
    expect(
      resultOf(
        planned,
        ran().map((step) => (step.id === id ? { ...step, outcome: 'inconclusive' } : step)),
        targets(),
      ).outcome,
    ).toBe('inconclusive');
  },
);

test('a heartbeat from the future is not an RPO of zero', () => {
  expect(resultOf(planned, ran(2_000_000), targets())).toMatchObject({
    outcome: 'inconclusive',
    findings: ['clockAhead'],
    rpoMs: undefined,
  });
});

test('a script passes only with both its exit code and its last line', () => {
  const outcomes = [
    ['ok', ''],
    ['failed', 'result=passed\n'],
    ['ok', 'result=passed\nmore'],
    ['ok', 'result=passed\n'],
  ].map(([outcome, output]) => readStep({ outcome, output, evidence: '' }).outcome);
  expect(outcomes).toEqual(['inconclusive', 'inconclusive', 'inconclusive', 'passed']);
});

test('a drill that has not compared all of the site is inconclusive', () => {
  const unconfirmed = { outcome: 'inconclusive', findings: ['unconfirmed'] };
  const partial = { outcome: 'inconclusive', facts: { comparison: 'partial' } };
  const steps = ran().map((step) => (step.id === 'compare' ? { ...step, ...partial } : step));
  expect(resultOf(planned, steps, targets())).toMatchObject(unconfirmed);
  const uncompared = steps.filter(({ id }) => id !== 'compare');
  expect(resultOf(uncompared, uncompared, targets())).toMatchObject(unconfirmed);
});
