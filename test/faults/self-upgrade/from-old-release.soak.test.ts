/** From each earlier release to this build: stop, migrate, start. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { environment, inherited } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { type Ready, readReady } from '@perennial/devstack/ready';
import { connectTemporal } from '@perennial/temporal/connect';
import { expect, onTestFinished, test } from 'vitest';
import { buildOf } from './builds.ts';
import { runScenario } from './scenario.ts';

const layoutOf = (checkout: string): string =>
  existsSync(join(checkout, 'packages/devstack')) ? 'packages' : 'deploy';

/** As `npm start` in that checkout. */
const startIn = async (cwd: string, dir: string, portBase: number, settings: Record<string, string>) => {
  const start = `${layoutOf(cwd)}/devstack/src/start.ts`;
  const args = [start, '--dir', dir, '--port-base', `${portBase}`, '--no-stories'];
  const child = execFile(process.execPath, args, {
    cwd,
    env: { ...inherited(environment, true), ...settings },
  });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  onTestFinished(stop, 60_000);
  let output = '';
  await new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (chunk) => {
        output += chunk;
        if (output.includes('Perennial is up')) resolve();
      });
    void ended.then(() => reject(new Error(`failed to start in ${cwd}:\n${output}`)));
  });
  const ready = readReady(dir);
  if (!ready) throw new Error(`${dir} has no ready.json`);
  return { ready, stop };
};

const retentionDays = async ({ temporal: address, namespace }: Ready): Promise<number> => {
  const { connection } = await connectTemporal({ address, namespace });
  const { config } = await connection.workflowService
    .describeNamespace({ namespace })
    .finally(() => connection.close());
  return Number(config?.workflowExecutionRetentionTtl?.seconds) / 86_400;
};

const releases = [
  { format: 1, commit: '4d4da4a', retainedDays: 1 },
  { format: 6, commit: 'a8d01b63', retainedDays: 1 },
  { format: 7, commit: 'bc3c0eb3', retainedDays: 30 },
];

test.for(releases)(
  'this build finishes the work of store format $format',
  { timeout: 1_200_000 },
  async ({ commit, retainedDays }) => {
    const old = await buildOf(commit);
    const [dir, portBase] = [join(old, 'data'), await randomBase()];
    let settings: Record<string, string> = {};
    let stopOld = async (): Promise<void> => {};
    await runScenario({
      plans: {
        demoPlan: (await import(join(old, layoutOf(old), 'demo-erp/src/demo/plan.ts'))).demoPlan,
        planFor: (await import(join(old, layoutOf(old), 'demo-site/src/demo/plan-for.ts'))).planFor,
      },
      async start(given) {
        settings = given;
        const { ready, stop } = await startIn(old, dir, portBase, settings);
        stopOld = stop;
        expect(await retentionDays(ready)).toBe(retainedDays);
        return ready;
      },
      async replace(front) {
        await stopOld();
        const { ready } = await startIn(rootOf(), dir, portBase, settings);
        expect(await retentionDays(ready)).toBe(30);
        front.releaseSigners();
        return ready.mongodb;
      },
    });
  },
);
