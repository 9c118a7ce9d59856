/** The processes of one versioned build are replaced one by one with those of the next. They share no folder. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { answersReady } from '@perennial/devstack/daemons/probe';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { environment, inherited } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { awaitReady } from '@perennial/devstack/process/await-ready';
import { supervise } from '@perennial/devstack/process/supervised';
import { serviceEnv, services } from '@perennial/devstack/services';
import { demoPlan } from '@perennial/legacy-erp/demo/plan';
import { planFor } from '@perennial/scenarios/demo/plan-for';
import { withClient } from '@perennial/store/core/bulk-client';
import { sharedAnchors } from '@perennial/store/platform/audit/shared-anchors';
import { connectTemporal } from '@perennial/temporal/connect';
import { listWorkers } from '@perennial/temporal/workers';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, onTestFinished, test, vi } from 'vitest';
import { insist, openTicket, steps } from '../driver.ts';
import { compatibleBuild, nextBuild } from './builds.ts';
import type { Front } from './front.ts';
import { runScenario } from './scenario.ts';

/** Not the console, which holds no state and only forwards requests. */
const others = ['notification', 'reporting', 'intake'];
const workers = ['worker', 'copyWorker'];

test('under load, a build is rolled out and rolled back, and another replaces it', {
  timeout: 1_200_000,
}, async () => {
  const roots = { one: rootOf(), compatible: await compatibleBuild(), two: await nextBuild() };
  const stack = await startStack({ mail: true });
  onTestFinished(stack.stop, 60_000);
  const { ready, dir } = stack;
  const anchorsUri = ready.mongodb.replace(/(\/\/[^/]+\/)[^?]*/, '$1anchors');
  const env = {
    ...inherited(environment, true),
    ...serviceEnv(ready, true),
    PERENNIAL_MASTER_KEY: Buffer.from(stack.masterKey).toString('base64'),
    AUTH_SECRET: 'a'.repeat(48),
    AUDIT_ANCHORS_URI: anchorsUri,
    AUDIT_SEALER: 'worker',
    PERENNIAL_SITE_ALLOW: '127.0.0.1',
    PERENNIAL_ENV_ALLOW: 'demo-vendor=*',
  };
  const cli = (...args: string[]) =>
    promisify(execFile)(process.execPath, ['packages/cli/bin/perennial.mjs', ...args], {
      cwd: roots.one,
      env,
    });
  let nextPort = await randomBase();
  const launch = async (build: keyof typeof roots, name: string, port = nextPort++) => {
    const child = supervise(
      {
        name: `${name} of build ${build}`,
        command: process.execPath,
        args: services.filter((one) => one.name === name).map(({ main }) => main),
        env: { ...env, WORKER_BUILD_ID: build, PORT: `${port}` },
        cwd: roots[build],
        log: join(dir, 'log', `${name}-${build}.log`),
        graceMs: 12_000,
        ready: () => answersReady(port),
      },
      { detached: false, onSpawn: () => {} },
    );
    onTestFinished(child.stop, 30_000);
    await awaitReady(child, new AbortController().signal);
    return { name, port, child };
  };
  let old: Awaited<ReturnType<typeof launch>>[] = [];
  const retire = async (name: string): Promise<void> => {
    for (const { child } of old.filter((one) => one.name === name)) {
      await child.stop();
      expect([name, child.deaths()]).toEqual([name, 0]);
    }
  };
  /** A rollback takes the steps in reverse, so that a new intake never meets an old worker. */
  const switchTo = async (build: keyof typeof roots, front: Front, isRollback = false): Promise<void> => {
    const started: typeof old = [];
    const replaceWorkers = async (): Promise<void> => {
      for (const name of workers) started.push(await launch(build, name));
      if (build === 'two') front.releaseSigners();
      await cli('promote', build);
      for (const name of workers) await retire(name);
    };
    if (!isRollback) await replaceWorkers();
    for (const name of others) {
      const next = await launch(build, name);
      started.push(next);
      if (name === 'intake') front.target = `http://127.0.0.1:${next.port}`;
      await retire(name);
    }
    if (isRollback) await replaceWorkers();
    old = started;
  };
  const { connection, namespace } = await connectTemporal({
    address: ready.temporal,
    namespace: ready.namespace,
  });
  onTestFinished(() => connection.close());
  const buildOfRun = async (workflowId: string) => {
    const { workflowExecutionInfo } = await connection.workflowService.describeWorkflowExecution({
      namespace,
      execution: { workflowId },
    });
    return workflowExecutionInfo?.versioningInfo?.deploymentVersion?.buildId;
  };
  let key = '';

  const longLived = await runScenario({
    plans: { demoPlan, planFor },
    async start(settings) {
      Object.assign(env, settings);
      await cli('setup');
      const portOf = (name: string) => (name === 'intake' ? Number(new URL(ready.intake).port) : undefined);
      old = await Promise.all([...workers, ...others].map((name) => launch('one', name, portOf(name))));
      await cli('promote', 'one');
      const demo = await seedDemo({ ...ready, dir, stories: false });
      key = demo.keys.agent;
      return { ...ready, ...demo };
    },
    async replace(front) {
      // Its first process raises the store's format under the old ones.
      await switchTo('compatible', front);
      const { no } = await openTicket(ready.intake, key, 'across the rollback');
      const send = async (commands: ReturnType<typeof steps>, build: string): Promise<void> => {
        for (const [command, body] of commands)
          await insist(`${ready.intake}/v1/tickets/${no}/${command}`, key, body);
        await vi.waitFor(
          async () => expect(await buildOfRun(`ticket/demo-vendor/${no}`)).toBe(build),
          60_000,
        );
      };
      await send(steps().slice(0, 3), 'compatible');
      await switchTo('one', front, true);
      await send(steps().slice(3), 'one');
      await switchTo('two', front);
      return ready.mongodb;
    },
  });

  for (const workflowId of [`ticket/demo-vendor/${longLived}`, 'migration/demo-vendor/M-1001'])
    expect(await buildOfRun(workflowId), workflowId).toBe('two');
  const pollers = await listWorkers({ connection, namespace });
  expect(
    pollers
      .filter((one) => one.workers > 0)
      .map(({ queue }) => queue)
      .sort(),
  ).toEqual(['copy', 'flow', 'io']);
  const anchors = sharedAnchors(anchorsUri, ready.mongodb);
  onTestFinished(anchors.close);
  await anchors.sync();
  expect(await anchors.tenants()).toContain('demo-vendor');
  expect(anchors.mirror.floor('demo-vendor.ticket.T-')).toBeGreaterThan(1_001);

  // A format that excludes this build stops its running processes.
  const { child } = await launch('one', 'reporting');
  const incompatible = { $set: { format: 999, oldestCompatible: 999 } };
  await withClient(ready.mongodb, (mongo) => mongo.db().collection('storeInfo').updateOne({}, incompatible));
  await vi.waitFor(() => expect(child.lastExitCode()).toBe(2), 60_000);
});
