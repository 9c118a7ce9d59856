/** A pack of 500 requirements from a new reporting process: its PDF and its matrix, with the browser's start. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { vendorOf } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import {
  aManualTest,
  aProbe,
  aRun,
  aSpec,
  both,
  upgraded,
} from '@perennial/features/quality/revalidation/testing/facts';
import { storedRevalidation } from '@perennial/features/quality/revalidation/testing/stored';
import { seedTenant } from '@perennial/features/testing/tenant';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { startStack } from '@perennial/testkit/stack/start';
import type { Part } from '../part.ts';
import { familyOf, proportionalMb } from '../usage.ts';

const scope = vendorOf({ tenant: 'north', requestId: 'bench' });
const expected = both('查询结果列出该批号的全部收货、生产和发货单据，数量与台账一致。');
const instruction = both('任选一个已发货的成品批号，打开批号追溯，逐级核对原料批号和客户。');
const requirements = Array.from({ length: 500 }, (_, i) =>
  aSpec(
    `URS-${i + 1}`,
    i % 3 ? 'medium' : 'high',
    [i % 2 ? aProbe('true', { expected }) : aManualTest({ expected, instruction })],
    {
      title: both(`第 ${i + 1} 类产品可按批号从供应商追溯到客户`),
    },
  ),
);

/** Every requirement is tested, and one in twenty fails at first. */
const seed = async (uri: string) => {
  const store = openStore({ uri });
  try {
    await seedTenant(store, scope.tenant);
    const { no, upgrade, changeSite } = await storedRevalidation(store, scope, 'acme-shanghai', {
      requirements,
    });
    const runs = requirements.map((spec, i) =>
      aRun(spec, i % 20 ? ['passed'] : ['failed', 'passed'], { upgrade }),
    );
    await store.testRuns.insertAll(scope, runs, 'measured');
    await changeSite(upgraded(opening));
    const { secret } = await store.keys.create(scope, {
      name: 'bench',
      role: 'lead',
      expiresAt: Date.now() + dayMs,
    });
    return { no, secret };
  } finally {
    await store.close();
  }
};

/** The browser's processes come and go while they are read. */
const familyMb = (pid: number): number => {
  try {
    return familyOf(pid).reduce((mb, one) => mb + (proportionalMb(one) || 0), 0);
  } catch (error) {
    if (/ENOENT|ESRCH/.test(String(error))) return 0;
    throw error;
  }
};

const measure = async () => {
  const { ready, pids, stop } = await startStack({ services: ['reporting'] });
  let sampler: NodeJS.Timeout | undefined;
  try {
    const { no, secret } = await seed(ready.mongodb);
    const pid = Number(pids().reporting);
    const idleMb = familyMb(pid);
    const samples = [idleMb];
    sampler = setInterval(() => samples.push(familyMb(pid)), 100);
    const fileOf = async (format: string): Promise<string> => {
      const response = await fetch(`${ready.reporting}/exports/revalidation.${format}?no=${no}`, {
        headers: { Authorization: `Bearer ${secret}` },
      });
      if (!response.ok) throw new Error(`The ${format} failed: ${await response.text()}`);
      return Buffer.from(await response.arrayBuffer()).toString('latin1');
    };
    const began = performance.now();
    const pages = (await fileOf('pdf')).match(/\/Type\s*\/Page\b/g)?.length;
    await fileOf('xlsx');
    return { ms: performance.now() - began, pages, idleMb, peakMb: Math.max(...samples) };
  } finally {
    clearInterval(sampler);
    await stop();
  }
};

export const pack: Part<unknown> = async (_, reps, say) => {
  const runs = [];
  for (let rep = 1; rep <= reps; rep += 1) {
    const run = await measure();
    say(`pack ${rep}/${reps}: ${run.pages} pages in ${Math.round(run.ms)} ms`);
    runs.push(run);
  }
  return [
    resultOf(
      'pack_500_time',
      runs.map(({ ms }) => ms),
      'ms',
      { op: '<=', target: 15_000 },
    ),
    resultOf(
      'pack_500_memory',
      runs.map(({ peakMb }) => peakMb),
      'MB',
      { op: '<=', target: 400 },
    ),
    resultOf(
      'pack_500_memory_above_idle',
      runs.map(({ peakMb, idleMb }) => peakMb - idleMb),
      'MB',
    ),
  ];
};
