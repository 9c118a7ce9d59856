/** Reads 100,000 rows as an import and as a go-live do, from a workbook and from a CSV file. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { xlsxOf } from '@perennial/tabular/testing/workbook';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import { z } from 'zod';
import type { Measured, Say } from '../part.ts';

const rows = 100_000;
const headings = ['编码', '名称', '日期', '数量', '金额'];
const timing = z.object({ rows: z.literal(rows), ms: z.number(), blockedMs: z.number() });
type Timing = z.output<typeof timing>;

const eachRow = (line: (i: number) => string): string =>
  Array.from({ length: rows }, (_, i) => line(i)).join('');
const amountOf = (i: number): number => ((i * 7_919) % 1_000_000) / 100;

/** As Excel saves it: texts are shared strings, and dates and amounts are formatted numbers. */
const workbook = (): Uint8Array => {
  const text = (reference: string, index: number): string => `<c r="${reference}" t="s"><v>${index}</v></c>`;
  const header = headings.map((_, i) => text(`${'ABCDE'[i]}1`, i)).join('');
  const body = eachRow((i) => {
    const r = i + 2;
    const numbers = [46_000 + (i % 365), i % 500, amountOf(i)].map(
      (value, n) => `<c r="${'CDE'[n]}${r}" s="${[1, 0, 2][n]}"><v>${value}</v></c>`,
    );
    return `<row r="${r}">${text(`A${r}`, 5 + 2 * i)}${text(`B${r}`, 6 + 2 * i)}${numbers.join('')}</row>`;
  });
  const shared = (value: string): string => `<si><t>${value}</t></si>`;
  return xlsxOf({
    sheets: { 库存: `<row r="1">${header}</row>${body}` },
    strings: headings.map(shared).join('') + eachRow((i) => shared(`WL${i}`) + shared(`一次性导管${i}型`)),
    styles: '<cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="4"/></cellXfs>',
  });
};

const csv = (): string =>
  `${headings.join()}\n${eachRow((i) => `WL${i},一次性导管${i}型,2026-03-${10 + (i % 19)},${i % 500},${amountOf(i)}\n`)}`;

const time = async (root: string, door: string, file: string): Promise<Timing> => {
  const script = join(import.meta.dirname, 'read.ts');
  const { stdout } = await promisify(execFile)(process.execPath, [script, root, door, file]);
  return timing.parse(JSON.parse(stdout));
};

const measure = async (
  door: string,
  file: string,
  reps: number,
  against: string | undefined,
): Promise<Result[]> => {
  const runs: Timing[] = [];
  const ratios: number[] = [];
  for (let rep = 0; rep < reps; rep += 1) {
    const run = await time(resolve(import.meta.dirname, '../../..'), door, file);
    runs.push(run);
    if (against) ratios.push(run.ms / (await time(resolve(against), door, file)).ms);
  }
  const id = `${door}_${file.split('.').at(-1)}`;
  return [
    resultOf(
      id,
      runs.map(({ ms }) => ms),
      'ms',
    ),
    resultOf(
      `${id}_longest_block`,
      runs.map(({ blockedMs }) => blockedMs),
      'ms',
      { op: '<=', target: 200 },
    ),
    ...(against ? [resultOf(`${id}_ratio`, ratios, 'x', { op: '<=', target: 1 })] : []),
  ];
};

export const sheets = async (
  reps: number,
  say: Say,
  { against }: { against?: string },
): Promise<Measured> => {
  const folder = await mkdtemp(join(tmpdir(), 'perennial-sheets-'));
  try {
    const results: Result[] = [];
    for (const [name, content] of Object.entries({ 'stock.xlsx': workbook(), 'stock.csv': csv() })) {
      say(`reading ${name}`);
      await writeFile(join(folder, name), content);
      for (const door of ['import', 'go_live'])
        results.push(...(await measure(door, join(folder, name), reps, against)));
    }
    return { results, failed: [] };
  } finally {
    await rm(folder, { recursive: true });
  }
};
