import { noLetterhead } from '@perennial/reporting/testing/letterhead';
import { expect, test } from 'vitest';
import { manualResult } from '../rules/manual.ts';
import { drillDocument } from './document.ts';

const target = { ms: 60_000, source: 'policy' } as const;
const targets = { rpo: target, rto: target };
const manual = {
  outcome: 'passed',
  backup: 'tape 7',
  evidence: 'Counted the lots',
  recoveredTo: 1,
  startedAt: 2,
  endedAt: 3,
} as const;
const report = {
  no: 'DR-1',
  siteName: 'Plant',
  targets,
  steps: [],
  result: manualResult(manual, targets),
  endedAt: 3,
};
const textOf = (plan, lang) =>
  JSON.stringify(
    drillDocument({ ...report, plan: { ...plan, timeZone: 'UTC' } }, '', [], lang, noLetterhead),
  );

test('the report of a manual drill says that nothing was measured', () => {
  expect(textOf({ manual }, 'en')).toMatch(/report \(manual\).*measured nothing.*Counted the lots/);
  expect(textOf({ manual }, 'zh-CN')).toContain('人工演练');
});

test('a report says what the drill did not cover', () => {
  expect(textOf({ checks: [] }, 'en')).toMatch(/content was not checked.*covers only the database/);
});
