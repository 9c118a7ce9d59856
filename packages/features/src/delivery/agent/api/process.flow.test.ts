/** The agent as it is shipped: a process of its own, over HTTP, started with what its registration answered, and killed. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '@hono/node-server';
import { agentTarget } from '@perennial/connectors/upgrade/agent/target';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, onTestFinished, test, vi } from 'vitest';
import { approve } from '../../../testing/site-agents.ts';
import { openWorld } from '../../../testing/world.ts';

const main = new URL('../../../../../../deploy/site-agent/src/main.ts', import.meta.url).pathname;
const step = {
  id: 'install',
  run: 'echo begun >>runs; while [ ! -e go ]; do sleep 0.05; done',
  timeoutMs: 30_000,
  undo: 'true',
};

test('killed while a step is at work and started again, it tells how the step ended', async () => {
  const world = await openWorld(() => ({ lookMs: 30 }));
  onTestFinished(() => world.close());
  const base = aPlan();
  const plan = { ...base, recipe: { ...base.recipe, apply: [step] } };
  await approve(world, plan);
  const folder = await mkdtemp(join(tmpdir(), 'perennial-agent-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const of = { id: 'shipped', site: 'acme-shanghai' };
  const { json } = await world.as('lead', 'POST', '/v1/agents', { body: { ...of, folder } });
  // The process knows no other time.
  world.clock.now = Date.now();
  const server = serve({ fetch: world.app.fetch, hostname: '127.0.0.1', port: 0 });
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = server.address();
  const port = typeof address === 'object' ? address?.port : undefined;
  const file = join(folder, 'agent.json');
  await writeFile(file, JSON.stringify({ ...Object(json).config, url: `http://127.0.0.1:${port}` }));

  const children: ChildProcess[] = [];
  onTestFinished(() => {
    for (const child of children) child.kill('SIGKILL');
  });
  const start = (): ChildProcess => {
    const child = spawn(process.execPath, [main, file], { stdio: 'ignore' });
    children.push(child);
    return child;
  };
  const first = start();
  const box = {
    give: (task: Parameters<typeof world.store.agentTasks.give>[2]) =>
      world.store.agentTasks.give('north', { agent: of.id, site: of.site }, task),
    look: (task: string) => world.store.agentTasks.look('north', task),
  };
  const order = { key: 'U-1/s/1/install/run', step, direction: 'run', givenAt: 1, env: {} } as const;
  const asked = agentTarget(box, 50).execute(
    { ...order, planHash: planHash(plan) },
    { signal: AbortSignal.timeout(40_000) },
  );
  const runs = () => readFile(join(folder, 'runs'), 'utf8').catch(() => '');
  await vi.waitFor(async () => expect(await runs()).toBe('begun\n'), { timeout: 40_000 });
  first.kill('SIGKILL');
  await once(first, 'exit');
  start();
  await writeFile(join(folder, 'go'), '');
  expect(await asked).toMatchObject({ result: 'done', repeated: true });
  expect(await runs()).toBe('begun\n');
});
