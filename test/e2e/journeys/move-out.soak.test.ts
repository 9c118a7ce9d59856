/** The manual's move from a trial to production: another MongoDB, an empty Temporal, and no shared folder. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import type { Ready } from '@perennial/devstack/ready';
import { serviceEnv, services } from '@perennial/devstack/services';
import { setUpStore, setUpTemporal } from '@perennial/devstack/setup-remote';
import { runStack, type StackOptions } from '@perennial/devstack/stack';
import { stackOptions } from '@perennial/devstack/testing/stack-options';
import { sign, signIn, withPasskey } from '@perennial/legacy-erp/demo/http';
import { moveOut } from '@perennial/operator/move/move-out';
import { withClient } from '@perennial/store/core/bulk-client';
import { connectTemporal } from '@perennial/temporal/connect';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, onTestFinished, test, vi } from 'vitest';

const patiently = { timeout: 180_000, interval: 500 };
const main = join(rootOf(), 'packages/cli/src/main.ts');
const names = ['intake', 'worker'] as const;
const ticket = {
  site: 'acme-shanghai',
  module: 'inventory',
  impact: 'user',
  urgency: 'normal',
  title: '无法出库',
  description: '报错',
  requester: { name: '王芳' },
};
const approval = {
  subject: { type: 'document', id: 'manual' },
  gate: 'release',
  customer: 'acme',
  title: 'Release the manual',
  statement: { 'zh-CN': '同意发布。', en: 'I agree to the release.' },
  record: { type: 'document', id: 'manual', version: 1, hash: 'd'.repeat(64) },
  policy: 'fix',
};

const call = async ({ intake, keys }: Ready, path: string, body?: object) => {
  const response = await fetch(`${intake}/v1/${path}`, {
    headers: { Authorization: `Bearer ${keys?.agent}`, 'Content-Type': 'application/json' },
    ...(body ? { method: 'POST', body: JSON.stringify(body) } : {}),
  });
  const text = await response.text();
  expect(response.ok, text).toBe(true);
  return JSON.parse(text);
};

const temporalOf = async ({ temporal, namespace }: Ready) => {
  const { client, connection } = await connectTemporal({ address: temporal, namespace });
  onTestFinished(() => connection.close());
  const running = async (): Promise<string[]> => {
    const query = "ExecutionStatus = 'Running' AND WorkflowType IN ('ticket', 'approval', 'contract-year')";
    const { executions } = await connection.workflowService.listWorkflowExecutions({ namespace, query });
    return executions.map(({ execution }) => execution?.workflowId ?? '');
  };
  return { client, running };
};

const storedClocks = ({ mongodb }: Ready) =>
  withClient(mongodb, (client) =>
    client
      .db()
      .collection('tickets')
      .find()
      .sort({ _id: 1 })
      .map((row) => row.record.clocks)
      .toArray(),
  );

test('tickets, approvals and contract years continue on a new installation', {
  timeout: 900_000,
}, async () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-trial-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const trialOptions: StackOptions = {
    ...stackOptions(dir, await randomBase()),
    mail: false,
    services: services.filter((one) => names.some((name) => name === one.name)),
    hooks: {
      prepare: ({ mongodb }, temporal) => setUpTemporal(temporal).then(() => setUpStore(mongodb)),
      seed: (addresses) => seedDemo({ ...addresses, dir, stories: false }),
    },
  };
  const { ready: trial, stop } = await runStack(trialOptions);
  onTestFinished(stop, 60_000);
  const old = await temporalOf(trial);
  const [open, held] = [await call(trial, 'tickets', ticket), await call(trial, 'tickets', ticket)];
  await vi.waitFor(() => call(trial, `tickets/${held.no}/acknowledge`, {}), patiently);
  await call(trial, `tickets/${held.no}/triage`, { class: 'configuration' });
  await call(trial, `tickets/${held.no}/hold`, { on: 'customer', reason: '等待客户提供日志' });
  const pending = await call(trial, 'approvals', approval);
  await vi.waitFor(
    async () => expect((await old.running()).sort().join()).toMatch(/approval.*contract-year/),
    patiently,
  );
  const [workflows, clocks] = [await old.running(), await storedClocks(trial)];

  const options = { cwd: dir, data: dir, env: {}, log: () => {}, signal: new AbortController().signal };
  await withClient(trial.mongodb, async (client) => {
    for (const name of ['migrations', 'upgrades']) {
      const runs = client.db().collection<{ _id: string; open: boolean }>(name);
      await runs.insertOne({ _id: 'huaxin/X-1', open: true });
      await expect(moveOut(options, stop)).rejects.toThrow(/are open: \w+\/huaxin\/X-1/);
      await runs.deleteOne({ _id: 'huaxin/X-1' });
    }
    const tickets = client.db().collection<{ _id: string }>('tickets');
    const lost = await tickets.findOneAndDelete({});
    await expect(moveOut(options, stop)).rejects.toThrow('the store and Temporal disagree');
    if (lost) await tickets.insertOne(lost);
  });
  for (const type of ['drill', 'unknown-type']) {
    const busy = await old.client.workflow.start(type, { workflowId: type, taskQueue: 'unused' });
    await vi.waitUntil(
      async () => (await old.client.workflow.count(`WorkflowId = '${type}'`)).count,
      patiently,
    );
    await expect(moveOut({ ...options, waitMs: 0 }, stop)).rejects.toThrow(new RegExp(`a step: .*${type}`));
    await busy.terminate();
  }
  const { file, documents } = await moveOut(options, stop);
  await expect(runStack(trialOptions)).rejects.toThrow('was moved to another installation');
  await expect(moveOut(options, stop)).rejects.toThrow('No local stack is running');

  const servers = await startStack({ disposable: true });
  onTestFinished(servers.stop, 60_000);
  const production = {
    ...trial,
    ...servers.ready,
    namespace: 'perennial',
    mongodb: servers.ready.mongodb.replace(/\/\w+\?/, '/production?'),
  };
  const env = {
    ...environment,
    ...serviceEnv(production, true),
    PERENNIAL_MASTER_KEY: readFileSync(join(dir, 'master-key'), 'utf8').trim(),
    AUTH_SECRET: JSON.parse(readFileSync(join(dir, 'auth-secret.json'), 'utf8')).secret,
    AUDIT_ANCHORS: join(servers.dir, 'anchors'),
  };
  const perennial = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)(process.execPath, [main, ...args], { env })).stdout;
  await perennial('setup');
  expect(JSON.parse(await perennial('restore', file, '--yes', '--json'))).toMatchObject({
    documents,
    auditBehind: [],
  });
  expect(JSON.parse(await perennial('reconcile', '--json'))).toMatchObject({ unresolved: [] });
  for (const name of names) {
    const child = spawn(process.execPath, [main, 'serve', name], {
      env: { ...env, PORT: new URL(production[name]).port },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    onTestFinished(async () => void (child.kill() && (await once(child, 'exit'))), 30_000);
  }

  const { running } = await temporalOf(production);
  await vi.waitFor(async () => expect(await running()).toEqual(expect.arrayContaining(workflows)), patiently);
  await call(production, `tickets/${open.no}/updates`, { text: '已迁入', visibility: 'internal' });
  expect(await storedClocks(production)).toEqual(clocks);
  await call(production, `tickets/${held.no}/resume`, {});
  expect((await call(production, 'tickets', ticket)).no).toBe('T-1003');
  if (!trial.people) throw new Error('the demo has no people');
  await sign(await withPasskey(await signIn(production.intake, trial.people.lead)), pending.no);
  expect((await call(production, `approvals/${pending.no}`)).signatures).toHaveLength(1);
});
