/** All six processes with tracing and the dead-man's switch turned on. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { seedRegisters } from '@perennial/devstack/demo/seed';
import { openStore } from '@perennial/features/open-store';
import { readInput } from '@perennial/temporal/history';
import { taskQueues } from '@perennial/temporal/task-queues';
import { skippingClient } from '@perennial/temporal/testing/skipping-client';
import { openAside } from '@perennial/testkit/stack/aside';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startCollector } from './collector.ts';
import { alerts, dashboardQueries, labelsIn, metricsIn } from './queries.ts';

let collector: Awaited<ReturnType<typeof startCollector>>;
let stack: TestStack;

beforeAll(async () => {
  collector = await startCollector();
  stack = await startStack({
    services: true,
    disposable: true,
    serviceEnv: {
      OTEL_EXPORTER_OTLP_ENDPOINT: collector.url,
      DEAD_MANS_SWITCH_URL: `${collector.url}/ping`,
      LOG_LEVEL: 'debug',
    },
    seed: async ({ mongodb, intake }) => {
      const store = openStore({ uri: mongodb });
      const sites = await seedRegisters(store, intake, Date.now());
      const keys = await createDemoKeys(store, Date.now());
      await store.close();
      return { sites, keys };
    },
  });
});
afterAll(async () => {
  await stack?.stop();
  collector.close();
});

const call = async (method: string, url: string, body?: object) => {
  const headers = { 'authorization': `Bearer ${stack.ready.keys.agent}`, 'content-type': 'application/json' };
  const response = await fetch(url, { method, headers, body: body && JSON.stringify(body) });
  return {
    status: response.status,
    trace: response.headers.get('X-Trace-Id') ?? '',
    body: await response.json(),
  };
};
const openTicket = (base: string) =>
  call('POST', `${base}/v1/tickets`, {
    title: '灭菌批次无法放行',
    description: 'Nothing since Tuesday',
    module: 'inventory',
    site: 'acme-shanghai',
    impact: 'user',
    urgency: 'normal',
    requester: { name: 'Wang Fang', email: 'traced@acme.example' },
  });
const reaches = (trace: string, ...names: string[]) =>
  expect.poll(() => collector.paths(trace)).toContain(names.join(' > '));
const filesIn = (folder: string): string =>
  readdirSync(join(stack.dir, folder), { withFileTypes: true })
    .flatMap((file) => (file.isFile() ? [readFileSync(join(file.parentPath, file.name), 'utf8')] : []))
    .join('\n');

test('one trace leads from a request to its mail, and holds nothing that a user has typed', async () => {
  const { intake } = stack.ready;
  const opened = await openTicket(stack.ready.console);
  expect(opened.status).toBe(201);
  const request = ['POST /v1/*', 'POST /v1/tickets'];
  await reaches(opened.trace, ...request, 'relay', 'workflow ticket start');
  await reaches(opened.trace, ...request, 'deliver email');

  const updates = `${intake}/v1/tickets/${opened.body.no}/updates`;
  const replied = await call('POST', updates, { text: 'Please call 13800138000' });
  expect(replied.status).toBeLessThan(300);
  expect(replied.trace).not.toBe(opened.trace);
  await reaches(replied.trace, 'POST /v1/tickets/:no/updates', 'workflow ticket update updates');
  await reaches(replied.trace, 'POST /v1/tickets/:no/updates', 'deliver email');
  expect(filesIn('mail')).toContain('traced@acme.example');
  expect(filesIn('log')).toContain(`"trace_id":"${replied.trace}"`);

  for (const [method, url] of [
    ['GET', `${intake}/v1/tickets?q=needle-in-query`],
    ['GET', `${intake}/v1/people/person-in-path`],
    ['GET', `${intake}/unknown-path`],
    ['POST', `${stack.ready.console}/hooks/heartbeat/token-in-path`],
  ]) {
    const { trace } = await call(method, url);
    await expect.poll(() => collector.paths(trace).length).toBe(url.startsWith(intake) ? 1 : 2);
  }
  expect(collector.text()).toContain(`ticket/demo-vendor/${opened.body.no}`);
  expect(collector.text()).not.toContain(stack.ready.keys.agent);
  expect(collector.text()).not.toMatch(
    /灭菌|Tuesday|Wang|acme|\.example|13800138000|needle-in-query|person-in-path|unknown-path|token-in-path|127\.0\.0\.1/,
  );
});

test('tickets that share a transaction each keep their own trace', async () => {
  const opened = await Promise.all(Array.from({ length: 4 }, () => openTicket(stack.ready.intake)));
  for (const { trace } of opened) {
    await reaches(trace, 'POST /v1/tickets', 'relay', 'workflow ticket start');
    await reaches(trace, 'POST /v1/tickets', 'deliver email');
  }
});

test("the dead-man's switch is called", async () => {
  await expect.poll(() => collector.pings.length).toBeGreaterThan(0);
});

test('the console serves no metrics through a reverse proxy', async () => {
  const response = await fetch(`${stack.ready.console}/metrics`, {
    headers: { 'X-Forwarded-Proto': 'https' },
  });
  expect(response.status).toBe(404);
});

test('the dashboard and the alerts name only metrics and labels that the processes serve', async () => {
  // Two series appear with their first event: a timer that fires, and a workflow task that fails.
  const { temporal, close } = await openAside(stack);
  onTestFinished(close);
  const { body, trace } = await openTicket(stack.ready.intake);
  await reaches(trace, 'POST /v1/tickets', 'relay');
  const input = await readInput(temporal.client, `ticket/demo-vendor/${body.no}`);
  const { workflow } = skippingClient(temporal.connection, temporal.namespace);
  await workflow.start('ticket', { workflowId: 'skipping', taskQueue: taskQueues.flow, args: [input] });
  await workflow.start('missing', { workflowId: 'stuck', taskQueue: taskQueues.flow });

  const { ports } = JSON.parse(readFileSync(join(stack.dir, 'ports.json'), 'utf8'));
  const scrapeAll = () =>
    Promise.all(
      ['console', 'intake', 'notification', 'reporting', 'worker', 'copyWorker'].map(async (name) =>
        (await fetch(`http://127.0.0.1:${ports[name]}/metrics`)).text(),
      ),
    );
  const queries = [...dashboardQueries, ...alerts.map(({ expr }) => expr)];
  const unknown = async (): Promise<string[]> => {
    // Prometheus adds `up`, `job` and `instance`.
    const lines = ['up{}', ...(await scrapeAll()).join('\n').split('\n')];
    return queries.flatMap((query) =>
      metricsIn(query).flatMap((metric) => {
        const series = lines.find((line) => line.startsWith(`${metric}{`));
        if (!series) return [metric];
        const labels = labelsIn(query).filter((label) => !['job', 'instance'].includes(label));
        return labels
          .filter((label) => !new RegExp(`[{,]${label}=`).test(series))
          .map((label) => `${metric}.${label}`);
      }),
    );
  };
  await expect.poll(unknown, { interval: 250 }).toEqual([]);
  const all = await scrapeAll();
  for (const text of all) expect(text).toContain('process_cpu_seconds_total{service=');
  expect(all.at(-1)).toMatch(/^temporal_\w+\{.*service="copy-worker"/m);
  expect(all.join()).toMatch(/^timer_lateness_seconds_bucket\{.*le="0.25"/m);
});
