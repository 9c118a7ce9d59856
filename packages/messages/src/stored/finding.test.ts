import { expect, test } from 'vitest';
import { localizeFindings } from '../findings.ts';
import { asEvidence, english, matchesCode, msg, multiline, type Text, toField, trusted } from '../message.ts';
import { findingIn } from './finding.ts';
import { storedIn } from './read.ts';

/** The value looks like the end of a sentence, which no pattern takes for a value. */
const printed = msg('health.printed', { value: 'Done. Really? Yes' });
const finding = msg('health.expected', { evidence: printed, equals: 'Ok. Fine' });
const asStored = <T>(value: T): T => JSON.parse(JSON.stringify(value));

test('a new finding is translated by its code where the parser cannot read it', () => {
  expect(storedIn('zh-CN', finding.message)).toBe(finding.message);
  const site = asStored({ steps: [asEvidence(finding)], blockers: [toField('reason', finding)] });
  const chinese = expect.stringMatching(/^命令输出“Done\. Really\? Yes”。\p{sc=Han}+“Ok\. Fine”。$/u);
  expect(localizeFindings(site, 'zh-CN')).toEqual({
    steps: [{ ...site.steps[0], evidence: chinese }],
    blockers: [{ ...site.blockers[0], reason: chinese }],
  });
});

test('a value that reads like a finding is not translated', () => {
  const value = english('verify.allMatch');
  expect(findingIn('zh-CN', msg('health.printed', { value }))).toBe(`命令输出“${value}”。`);
});

test('an old record, and a nested sentence without a code, are still parsed', () => {
  const old = { evidence: 'no checksum differs' };
  expect(localizeFindings(old, 'zh-CN')).toEqual({ evidence: '没有校验和不同' });
  for (const evidence of [english('verify.allMatch'), { message: english('verify.allMatch') }])
    expect(findingIn('zh-CN', msg('health.aboveMax', { evidence, max: 1 }))).toMatch(/^校验和全部一致。/);
});

const signed = msg('verify.sumsDiffer', { differing: 1, total: 64, table: 'item' });
const wrapped = msg('list.sentences', { sentences: [signed] });

test.each<[string, Text]>([
  ['another code', { ...signed, messageCode: 'verify.allMatch' }],
  ['other values', { ...signed, messageParams: { ...signed.messageParams, differing: 0 } }],
  ['missing parameters', { ...signed, messageParams: {} }],
  ['an unknown code', { ...signed, messageCode: signed.message }],
  [
    'another code inside',
    { ...wrapped, messageParams: { sentences: [{ ...signed, messageCode: 'verify.allMatch' }] } },
  ],
])('with %s, the signed English decides what is shown', (_, text) => {
  expect([matchesCode(signed), matchesCode(wrapped), matchesCode(text)]).toEqual([true, true, false]);
  expect(trusted(text)).toEqual({ message: signed.message });
  expect(localizeFindings(asEvidence(text), 'zh-CN').evidence).toBe(findingIn('zh-CN', signed));
  expect(localizeFindings(asEvidence(text), 'en', 'console').evidence).toBe(signed.message);
});

test('a code is not stored with a parameter that JSON cannot hold', () => {
  const text = msg('verify.violations', { count: Number.NaN });
  expect(trusted(text)).toEqual({ message: text.message });
});

test('each line is translated by its own code, and data stays as it is', () => {
  const row = english('verify.allMatch');
  expect(findingIn('zh-CN', asStored(multiline([printed, row, { message: row }]))).split('\n')).toEqual([
    '命令输出“Done. Really? Yes”。',
    row,
    '校验和全部一致。',
  ]);
});

test.each(['L1, ', '', 'x'.repeat(10_000)])(
  'lines that cannot have a code keep their exact English (%#)',
  (row) => {
    expect(trusted(multiline([printed, row]))).toEqual({ message: `${printed.message}\n${row}` });
  },
);
