/** How soon a P1 has its findings, and what a 1 GB log costs the site's agent. Needs Linux and MariaDB. */

import { appendFile, readFile, rename, writeFile } from 'node:fs/promises';
import { siteRow } from '@perennial/domain/customers/register/site';
import { systemActor } from '@perennial/domain/scope/rules';
import { openCollectingSite, until } from '@perennial/test-e2e/vendor/collecting-site';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import type { World } from './world.ts';

type Run = { endedAt?: string; gaps: object[]; findings: { kind: string }[] };

const site = 'evidence';

const writeGigabyte = async (path: string): Promise<void> => {
  const line = `${new Date().toISOString()} ERROR 过账失败 UPDATE voucher SET posted_by = '王芳' WHERE id = 1\n`;
  const block = Buffer.from(line.repeat(100_000));
  for (let size = 0; size < 2 ** 30; size += block.length) await appendFile(path, block);
};

export const evidence: Part<World> = async ({ store, intake }, reps, say) => {
  const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: site };
  await store.registers.put(
    scope,
    'sites',
    [siteRow.parse({ id: site, name: site, customer: 'acme', modules: ['inventory'] })],
    'bench',
  );
  const { call, log, agentPid, block, stop } = await openCollectingSite({
    store,
    intake,
    tenant: scope.tenant,
    site,
  });
  const measure = async (expected: string) => {
    // Resets the peak.
    await writeFile(`/proc/${agentPid}/clear_refs`, '5');
    const began = performance.now();
    const { no } = await call<{ no: string }>('POST', '/v1/tickets', {
      title: '过账一直转圈',
      description: '所有人都做不了',
      site,
      module: 'inventory',
      impact: 'site',
      urgency: 'critical',
      requester: { name: '王芳' },
    });
    const run = await until('the findings', async () =>
      (await call<{ runs: Run[] }>('GET', `/v1/tickets/${no}/evidence`)).runs.find(({ endedAt }) => endedAt),
    );
    const seconds = (performance.now() - began) / 1_000;
    if (run.gaps.length > 0 || !run.findings.some(({ kind }) => kind === expected))
      throw new Error(`No ${expected} in ${JSON.stringify(run)}`);
    const peakKb = /VmHWM:\s+(\d+)/.exec(await readFile(`/proc/${agentPid}/status`, 'utf8'))?.[1];
    // Otherwise the next ticket would share this run.
    await call('POST', `/v1/tickets/${no}/cancel`, { reason: 'measured' });
    return { seconds, mb: Number(peakKb) / 1_024 };
  };
  try {
    await block();
    const aside = `${log}-full`;
    await writeGigabyte(aside);
    const pairs = [];
    for (let rep = 1; rep <= reps; rep += 1) {
      say(`evidence ${rep}/${reps}`);
      await writeFile(log, '');
      const empty = await measure('blocking');
      await rename(aside, log);
      pairs.push({ empty, full: await measure('errors') });
      await rename(log, aside);
    }
    return [
      resultOf(
        'evidence.findings',
        pairs.map(({ full }) => full.seconds),
        's',
        { op: '<=', target: 30 },
      ),
      resultOf(
        'evidence.1gb-log.extra-time',
        pairs.map(({ empty, full }) => full.seconds - empty.seconds),
        's',
        { op: '<', target: 2 },
      ),
      resultOf(
        'evidence.1gb-log.extra-memory',
        pairs.map(({ empty, full }) => full.mb - empty.mb),
        'MB',
        { op: '<', target: 100 },
      ),
      resultOf(
        'evidence.1gb-log.agent-peak',
        pairs.map(({ full }) => full.mb),
        'MB',
      ),
    ];
  } finally {
    await stop();
  }
};
