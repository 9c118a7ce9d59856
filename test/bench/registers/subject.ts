/** Imports of 5,000 and of 50,000 people through intake: time and memory should grow no faster than the rows. */

import { resultOf } from '@perennial/testkit/bench/statistics';
import { z } from 'zod';
import { type Measured, type Part, runParts, type Say } from '../part.ts';
import { peakMb } from '../usage.ts';
import { startIntake } from './stack.ts';
import { workbook } from './workbook.ts';

const sizes = { small: 5_000, large: 50_000 };
const counts = z.object({ created: z.int(), updated: z.int() });

const csvOf = (header: string, rows: number, row: (i: number) => string): string =>
  `${header}\n${Array.from({ length: rows }, (_, i) => row(i)).join('\n')}\n`;

const measure = async (rows: number) => {
  const stack = await startIntake();
  try {
    const { intake, keys } = stack.ready;
    const seconds = async (body: string, expected: 'created' | 'updated'): Promise<number> => {
      const began = performance.now();
      const response = await fetch(`${intake}/v1/registers/people/import?reason=benchmark`, {
        method: 'POST',
        headers: { 'authorization': `Bearer ${keys?.lead}`, 'content-type': 'text/csv' },
        body,
      });
      const text = await response.text();
      if (!response.ok || counts.parse(JSON.parse(text))[expected] !== rows)
        throw new Error(`the import of ${rows} rows failed: ${text.slice(0, 500)}`);
      return (performance.now() - began) / 1_000;
    };
    const before = peakMb(stack.pids().intake);
    const create = await seconds(
      csvOf('工号,姓名,角色,组,邮箱', rows, (i) => `E${i},员工${i},客服,wms,e${i}@vendor.example`),
      'created',
    );
    const update = await seconds(
      csvOf('工号,手机号', rows, (i) => `E${i},${13_800_000_000 + i}`),
      'updated',
    );
    return { create, update, memory: peakMb(stack.pids().intake) - before };
  } finally {
    await stack.stop();
  }
};

const growth: Part<undefined> = async (_, reps, say) => {
  const runs: Record<keyof typeof sizes, Awaited<ReturnType<typeof measure>>>[] = [];
  for (let rep = 1; rep <= reps; rep += 1) {
    runs.push({ small: await measure(sizes.small), large: await measure(sizes.large) });
    say(`register import: ${rep} of ${reps}`);
  }
  return (['create', 'update', 'memory'] as const).flatMap((name) => [
    resultOf(
      `${name}_ratio`,
      runs.map(({ small, large }) => large[name] / small[name]),
      'x',
      { op: '<=', target: 12 },
    ),
    resultOf(
      `${name}_50000`,
      runs.map(({ large }) => large[name]),
      name === 'memory' ? 'MB' : 's',
    ),
  ]);
};

export const registers = (reps: number, say: Say): Promise<Measured> =>
  runParts({ workbook, growth }, undefined, reps, say);
