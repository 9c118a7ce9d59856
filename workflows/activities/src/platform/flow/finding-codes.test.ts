/** Each kind of finding, from its producer to Chinese without the parser. */

import { collision, refusal } from '@perennial/connectors/database/load/refusal';
import { DdlRefused } from '@perennial/connectors/database/target/run-ddl';
import { verifyInvariant } from '@perennial/connectors/database/verify/verify-invariant';
import { summaryOf } from '@perennial/connectors/database/verify/verify-table';
import { codedEvidence } from '@perennial/connectors/evidence';
import { SiteUnavailable } from '@perennial/connectors/upgrade/errors';
import { failureOf } from '@perennial/definitions/platform/flow/reason';
import { caveatsOf } from '@perennial/domain/delivery/migration/coverage/summary';
import { evidenceOf, explained, planFinding } from '@perennial/domain/delivery/migration/message';
import { thresholdFindings } from '@perennial/domain/delivery/migration/quarantine/thresholds';
import { compareTotal } from '@perennial/domain/delivery/migration/report/totals';
import { noCoverage } from '@perennial/domain/delivery/site-data/coverage';
import { evaluateData } from '@perennial/domain/delivery/upgrade/data/evaluate';
import { changesBetween, type DataReading } from '@perennial/domain/delivery/upgrade/data/reading';
import { lossLines, withLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { probeResult } from '@perennial/domain/prevention/probe/schema';
import { localizeFindings } from '@perennial/messages/findings';
import { localize } from '@perennial/messages/localize';
import {
  asEvidence,
  type Coded,
  evidenceIn,
  msg,
  multiline,
  toField,
  trusted,
} from '@perennial/messages/message';
import { expect, test } from 'vitest';
import { unlessDdlRefused } from '../../delivery/migration/complete-target.ts';
import { stepResultOf } from '../../delivery/migration/step-result.ts';
import { observationOf } from '../../delivery/site-upgrade/run-step.ts';
import { briefEvidence, clipLines } from './capped.ts';
import { withCode } from './failure.ts';

/** `localize` has no parser to fall back on. */
const byCode = (finding: Coded<'evidence'>): string => localize(trusted(evidenceIn(finding)), 'zh-CN');

const onlyChinese = /^[^a-z]*\p{sc=Han}[^a-z]*$/u;
const title = { zh: '库存', en: 'Stock' };

test('a data comparison, also with a reading of an earlier release', () => {
  const [failure, gap] = [msg('data.unreadable', { table: 'lot', detail: '42501' }), msg('data.noFolders')];
  const earlier: DataReading = { at: 1, failures: [], gaps: [gap.message] };
  const now: DataReading = { ...earlier, failures: [failure.message], messages: [failure, gap] };
  const result = evaluateData(
    { earlier, now, changes: changesBetween(earlier, now), faults: [], warnings: [] },
    { after: 'restore', written: {}, declared: {}, data: undefined, coverage: noCoverage },
  );
  expect(result).toMatchObject({ verdict: 'inconclusive', evidence: `${failure.message}\n${gap.message}` });
  expect(byCode(result)).toBe('表 lot 的改动未知：42501\n文件的改动未知：方案未配置 `data.folders`。');
});

test('clipped lines keep only their own codes', () => {
  const clipped = clipLines(
    multiline(['lot', 'hidden'].map((table) => msg('data.created', { table, now: 1 }))),
    60,
  );
  expect(byCode(asEvidence(clipped))).toBe('新建了表 lot，共 1 行。\n…');
  expect(JSON.stringify(clipped)).not.toContain('hidden');
  const cutInside = multiline([msg('data.equal'), { message: `a\n${'hidden'.repeat(60)}` }]);
  expect(clipLines(cutInside)).toEqual({ message: `${msg('data.equal').message}\na\n…` });
});

test('a failed step, whose summary has only the end of its output', () => {
  const output = `HIDDEN${'0'.repeat(300)}`;
  const seen = observationOf('schema', { result: 'failed', exitCode: 3, output, tookMs: 1, repeated: false });
  expect(seen.evidence).toBe(`The step exited with code 3.\n${output}`);
  expect(byCode(seen)).toMatch(onlyChinese);
  expect(byCode(briefEvidence(seen))).toMatch(onlyChinese);
  expect(JSON.stringify(briefEvidence(seen))).not.toContain('HIDDEN');
});

test('a violated invariant, whose rows stay out of the workflow', async () => {
  const rows = async () => [['HIDDEN', '-3']];
  const result = await verifyInvariant({ id: 'I1', title, target: 'SELECT' }, rows, rows);
  expect(byCode(result)).toMatch(/^\p{sc=Han}+：\nHIDDEN, -3$/u);
  expect(JSON.stringify(stepResultOf([result]))).not.toContain('HIDDEN');
});

test('a summary of differing rows', () => {
  const summary = summaryOf([{ kind: 'missing', table: 'lot', key: ['1'] }], 2);
  const result = evidenceOf('proof.rowsDiffer', { summary });
  expect(result.evidence).toContain('1 missing in lot, and 2 more');
  expect(byCode(result)).toBe('源库与目标库不一致：lot 缺少 1 行、另有 2 处。');
});

test('a business total, a quarantine threshold and a refused statement', async () => {
  const total = compareTotal(
    { id: 'T', title, source: '', target: '' },
    { source: [['1']], target: [['2']] },
  );
  const thresholds = thresholdFindings({}, [{ name: 'lot', read: 2, written: 1, quarantined: 1, merged: 0 }]);
  const { findings } = await unlessDdlRefused(
    Promise.reject(new DdlRefused(explained('target.ddl.outside', { object: 'lot' }))),
  );
  expect([total, ...thresholds, ...findings].map(byCode)).toEqual(
    Array(4).fill(expect.stringMatching(/\p{sc=Han}/u)),
  );
});

test('a notice to the signers', () => {
  const { notices } = caveatsOf([planFinding('info', '', 'scope.joinedOnly', { tables: 'LOT' }, 'notice')]);
  expect(notices.map(byCode)).toEqual([expect.stringMatching(/\p{sc=Han}/u)]);
});

test('a rejected row, in a table whose name the parser cannot read', () => {
  const { reason } = collision({ row: 0, line: 0, table: 'A. B' });
  expect(localizeFindings({ reasons: [reason] }, 'zh-CN').reasons[0]?.message).toMatch(onlyChinese);
});

test('a missing parent has a code, and the database server’s own message has none', () => {
  const of = { row: 0, table: 'A. B', code: '23503' };
  const { reason } = refusal({ ...of, ...msg('row.orphan', { columns: 'C', value: '1', parent: 'P' }) });
  expect(byCode(asEvidence(reason))).toMatch(onlyChinese);
  expect(refusal({ ...of, message: 'no' }).reason).toEqual({ rule: 'target.23503', message: 'A. B: no' });
});

test('a thrown error reaches the workflow with its code, and is retried as before', () => {
  const text = msg('site.noShell', { detail: 'ENOENT' });
  const cause = withCode(new SiteUnavailable(text));
  expect(cause).toMatchObject({ type: 'SiteUnavailable', nonRetryable: false });
  expect(failureOf(new Error('Activity failed', { cause }))).toEqual(toField('reason', text));
});

test('an error or a check’s result that is cut or masked has no code, which would hold the rest', () => {
  const long = msg('site.noShell', { detail: `${'x'.repeat(2_000)}HIDDEN` });
  const masked = Object.assign(new SiteUnavailable(msg('site.noShell', { detail: 'HIDDEN' })), {
    message: '***',
  });
  for (const error of [new SiteUnavailable(long), masked]) expect(withCode(error)).toBe(error);
  for (const text of [long, { ...masked.text, message: '***' }])
    expect(Object.keys(codedEvidence(text))).toEqual(['evidence']);
});

test('a check’s result from an agent, whose parameters are limited in size', () => {
  const result = {
    at: 1,
    tookMs: 1,
    outcome: 'failed',
    ...codedEvidence(msg('probe.script', { code: 1 }), 'X'),
  };
  expect(byCode(probeResult.parse(result))).toMatch(onlyChinese);
  expect(probeResult.safeParse({ ...result, evidenceParams: { code: 'x'.repeat(50_000) } }).success).toBe(
    false,
  );
});

test('what a rollback discards, in a table whose name the parser cannot read', () => {
  const text = msg('data.unreadable', { table: 'A. B', detail: '42501' });
  const loss = withLines({ since: 1, countedAt: 2, tables: [], unknown: ['older'] }, 'unknown', [text]);
  expect(lossLines(loss)).toEqual([text, { message: 'older' }]);
  expect(localizeFindings({ ...loss, discards: loss.unknown }, 'zh-CN').discards).toEqual([
    expect.stringMatching(onlyChinese),
    'older',
  ]);
});
