import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkFile, type FileOptions } from './check-file.ts';

const example = readFileSync(new URL('../../../examples/annual-contract.yaml', import.meta.url), 'utf8');
const check = (file: string | Buffer, flags?: FileOptions) =>
  checkFile({ name: 'c.yaml', bytes: new Uint8Array(Buffer.from(file)), type: 'application/yaml' }, flags);
const clean = check(example);

test.each<[string, string | Buffer]>([
  ['UTF-16', Buffer.from(`\uFEFF${example}`, 'utf16le')],
  ['full-width colons and commas', example.replaceAll(': ', '：').replaceAll(/, (?!agreed)/g, '，')],
  ['wide spaces', example.replaceAll(/^ {2}/gm, '\u3000')],
  ['Chinese dates', example.replace('2026-01-01', '2026年1月1日').replace('2026-06-30', '2026/6/30')],
  [
    'dates that prove their order',
    example.replace('2026-12-31', '31.12.2026').replace('2026-07-01', '01.07.2026'),
  ],
  [
    'other case and width',
    example
      .replace('CNY', 'cny')
      .replace('4h', '４H')
      .replace('24x7', '24×7')
      .replace('critical: P1', 'critical: p1'),
  ],
])('a contract with %s is the same contract', (_, file) => {
  expect(clean).toHaveProperty('contract');
  expect(check(file)).toEqual(clean);
});

test('free text keeps its punctuation while other faults are corrected', () => {
  const titleZh = '合同：甲方，乙方（２０２６）';
  const file = example.replace(/titleZh: .*/, `titleZh：${titleZh}`);
  expect(check(file)).toMatchObject({ contract: { titleZh } });
});

test('an ambiguous date names its line and the option that settles it', () => {
  const file = example.replace('2026-07-01', '01/07/2026');
  expect(check(file)).toMatchObject({ errors: [{ code: 'ambiguousDate', line: expect.any(Number) }] });
  expect(check(file, { dateOrder: 'dmy' })).toEqual(clean);
});

test('4M is not taken for minutes', () => {
  expect(check(example.replace('target: 4h', 'target: 4M'))).toMatchObject({
    errors: [{ code: 'duration' }],
  });
});
