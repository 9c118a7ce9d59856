/** Workbooks of 500 customers, of the most that are allowed, and of 5,000, which must be refused. */

import { dayAt } from '@perennial/domain/time/china';
import { addDays } from '@perennial/domain/time/dates';
import { xlsxOf, xlsxType } from '@perennial/features/testing/xlsx';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { peakMb } from '../usage.ts';
import { startIntake } from './stack.ts';

/** Each customer has two sites, a contact, an owner, a contract and a dated payment. */
const fileOf = (customers: number) =>
  xlsxOf([
    ['客户名称', '厂区', '联系人', '邮箱', '开始日期', '年费(万元)', '已收', '收款日期', '套餐'],
    ...Array.from({ length: customers }, (_, i) => {
      const from = addDays(dayAt(Date.now()), -1 - (i % 300));
      return [
        `第${i}医疗器械有限公司`,
        '一厂、二厂',
        `联系人${i}`,
        `c${i}@customer.example`,
        from,
        12,
        '6万',
        from,
        '金牌',
      ];
    }),
  ]);

const measure = async (customers: number) => {
  const stack = await startIntake();
  try {
    const { intake, keys } = stack.ready;
    const seconds = async (count: number, expected: string): Promise<number> => {
      const body = fileOf(count);
      const began = performance.now();
      const response = await fetch(`${intake}/v1/registers/customers/import`, {
        method: 'POST',
        headers: { 'authorization': `Bearer ${keys?.lead}`, 'content-type': xlsxType },
        body,
      });
      const text = await response.text();
      if (!text.includes(expected))
        throw new Error(`the import of ${count} customers failed: ${text.slice(0, 500)}`);
      return (performance.now() - began) / 1_000;
    };
    const receivables = async (): Promise<number> => {
      const began = performance.now();
      const response = await fetch(`${intake}/v1/receivables`, {
        headers: { authorization: `Bearer ${keys?.lead}` },
      });
      if (!response.ok) throw new Error(`failed to list the receivables: ${await response.text()}`);
      await response.arrayBuffer();
      return (performance.now() - began) / 1_000;
    };
    const create = await seconds(customers, `"created":${customers},`);
    const memory = peakMb(stack.pids().intake);
    return {
      create,
      memory,
      firstAgeing: await receivables(),
      ageing: await receivables(),
      repeat: await seconds(customers, `"unchanged":${customers},`),
      refusal: await seconds(5_000, '"tooMany"'),
    };
  } finally {
    await stack.stop();
  }
};

export const workbook: Part<undefined> = async (_, reps, say) => {
  const runs: Record<'usual' | 'largest', Awaited<ReturnType<typeof measure>>>[] = [];
  for (let rep = 1; rep <= reps; rep += 1) {
    runs.push({ usual: await measure(500), largest: await measure(1_000) });
    say(`workbook import: ${rep} of ${reps}`);
  }
  return [
    resultOf(
      'workbook_500',
      runs.map(({ usual }) => usual.create),
      's',
      { op: '<=', target: 60 },
    ),
    resultOf(
      'workbook_500_memory',
      runs.map(({ usual }) => usual.memory),
      'MB',
      { op: '<=', target: 400 },
    ),
    resultOf(
      'workbook_500_again',
      runs.map(({ usual }) => usual.repeat),
      's',
    ),
    resultOf(
      'workbook_1000',
      runs.map(({ largest }) => largest.create),
      's',
    ),
    resultOf(
      'workbook_5000_refused',
      runs.map(({ usual }) => usual.refusal),
      's',
    ),
    resultOf(
      'receivables_500_first',
      runs.map(({ usual }) => usual.firstAgeing),
      's',
      { op: '<=', target: 1 },
    ),
    resultOf(
      'receivables_500',
      runs.map(({ usual }) => usual.ageing),
      's',
      { op: '<=', target: 1 },
    ),
  ];
};
