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

test.each([
  ['complete', 'The copy has the site’s tables'],
  ['partial', 'Not confirmed: database erp_002; a,b,c,d,e (+2).'],
  [undefined, 'was not compared with the site'],
])('the report of a drill whose comparison is %s says “%s”', (comparison, limit) => {
  const detail = `Newer than the backup (1): erp.log
Not compared, because it could not be read at the site (1): database erp_002
Not part of this backup (7): a,b,c,d,e`;
  const steps = [{ phase: 'compare', outcome: 'inconclusive', detail }];
  const drill = {
    ...report,
    steps,
    plan: { checks: [], timeZone: 'UTC' },
    result: { ...report.result, comparison },
  };
  const document = drillDocument(drill, '', [], 'en', noLetterhead);
  expect(JSON.stringify(document)).toContain(limit);
});
