import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg, toField } from '@perennial/messages/message';
import { expect, test } from 'vitest';
import { passed, stepResultOf } from './step-result.ts';

const failed = (id: string, over: Partial<CheckResult> = {}): CheckResult => ({
  level: 'L3',
  id,
  verdict: 'failed',
  evidence: 'wang.fang@acme.example owes 3',
  ...over,
});

test('what passed is no finding; values of rows stay behind where there is a summary', () => {
  const answer = stepResultOf([
    failed('I1', { summary: '1 row breaks it' }),
    failed('I2', { verdict: 'passed' }),
  ]);
  expect(answer).toEqual({
    verdict: 'failed',
    findings: [{ id: 'L3.I1', verdict: 'failed', evidence: '1 row breaks it' }],
  });
});

test('no check at all is no pass', () => {
  expect(stepResultOf([]).verdict).toBe('inconclusive');
  expect(passed()).toEqual({ verdict: 'passed', findings: [] });
});

test('at most 50 findings of at most 300 characters; the others are counted', () => {
  const { findings } = stepResultOf(
    Array.from({ length: 60 }, (_, i) => failed(`I${i}`, { evidence: 'x'.repeat(999) })),
  );
  expect(findings).toHaveLength(50);
  expect(findings[49]?.evidence).toMatch(/^10 more findings/);
  expect(Math.max(...findings.map((f) => f.evidence.length))).toBe(300);
});

test('a finding keeps its code, but never parameters that its evidence does not show', () => {
  const head = { level: 'L3', id: 'I1', verdict: 'failed' } as const;
  const rows = asEvidence(msg('verify.sourceOnly', { row: 'Zhang San' }));
  const summary = msg('verify.violations', { count: 1 });
  const { findings } = stepResultOf([
    { ...head, ...rows, ...toField('summary', summary) },
    { ...head, ...rows, summary: 'one row' },
    { ...head, ...asEvidence(msg('verify.queryFailed', { detail: 'x'.repeat(400) })) },
  ]);
  const finding = { id: 'L3.I1', verdict: 'failed' };
  expect(findings).toEqual([
    {
      ...finding,
      evidence: summary.message,
      evidenceCode: 'verify.violations',
      evidenceParams: { count: 1 },
    },
    { ...finding, evidence: 'one row' },
    { ...finding, evidence: expect.stringMatching(/x…$/) },
  ]);
});
