/** The processes of one versioned build are replaced one by one with those of the next. They share no folder. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { demoPlan } from '@perennial/demo-erp/demo/plan';
import { planFor } from '@perennial/demo-site/demo/plan-for';
import { answersReady } from '@perennial/devstack/daemons/probe';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { environment, inherited } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { awaitReady } from '@perennial/devstack/process/await-ready';
import { supervise } from '@perennial/devstack/process/supervised';
import { serviceEnv, services } from '@perennial/devstack/services';
import { sharedAnchors } from '@perennial/store/audit/shared-anchors';
import { withClient } from '@perennial/store/core/bulk-client';
import { connectTemporal } from '@perennial/temporal/connect';
import { listWorkers } from '@perennial/temporal/workers';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nextBuild } from './builds.ts';
import { runScenario } from './scenario.ts';

/** Not the console, which holds no state and only forwards requests. */
const others = ['notification', 'reporting', 'intake'];
const workers = ['worker', 'copyWorker'];

test('two versioned builds replace each other under load', { timeout: 1_200_000 }, async () => {
  const roots = { one: rootOf(), two: await nextBuild() };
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
        readyWithinMs: 240_000,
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

  await runScenario({
    plans: { demoPlan, planFor },
    async start(settings) {
      Object.assign(env, settings);
      await cli('setup');
      const portOf = (name: string) => (name === 'intake' ? Number(new URL(ready.intake).port) : undefined);
      old = await Promise.all([...workers, ...others].map((name) => launch('one', name, portOf(name))));
      await cli('promote', 'one');
      return { ...ready, ...(await seedDemo({ ...ready, dir, stories: false })) };
    },
    async replace(front) {
      // The first of them raises the store's format under the old processes.
      for (const name of workers) await launch('two', name);
      front.releaseSigners();
      await cli('promote', 'two');
      for (const name of workers) await retire(name);
      for (const name of others) {
        const { port } = await launch('two', name);
        if (name === 'intake') front.target = `http://127.0.0.1:${port}`;
        await retire(name);
      }
      return ready.mongodb;
    },
  });

  const { connection, namespace } = await connectTemporal({
    address: ready.temporal,
    namespace: ready.namespace,
  });
  onTestFinished(() => connection.close());
  for (const workflowId of ['ticket/demo-vendor/T-1001', 'migration/demo-vendor/M-1001']) {
    const { workflowExecutionInfo } = await connection.workflowService.describeWorkflowExecution({
      namespace,
      execution: { workflowId },
    });
    expect(workflowExecutionInfo?.versioningInfo?.deploymentVersion?.buildId, workflowId).toBe('two');
  }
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
