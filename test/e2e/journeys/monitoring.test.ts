/** A real worker watches a small site, and Debian's Prometheus and Alertmanager feed a monitor and the alert hook. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { seedRegisters } from '@perennial/devstack/demo/seed';
import { openStore } from '@perennial/features/open-store';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { checkedStopMs, stopCheckedWithoutFigures } from '../stop-checked.ts';

const eventually = (read) => expect.poll(read, { timeout: 60_000, interval: 200 });
const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${server.address().port}`;
};
const freeAddress = async () => {
  const server = createServer();
  return listen(server).finally(() => server.close());
};

const plant = { status: 200, hangs: false, queue: 0 };
const erp = createServer((request, response) => {
  if (request.url === '/metrics') response.end(`mes_queue ${plant.queue}\n`);
  else if (request.url !== '/report' || !plant.hangs) response.writeHead(plant.status).end();
});
let stack: TestStack;
let [erpAddress, prometheus] = ['', ''];

const api = async (method, path, body?) => {
  const headers = { 'authorization': `Bearer ${stack.ready.keys.lead}`, 'content-type': 'application/json' };
  const response = await fetch(`${stack.ready.intake}${path}`, {
    method,
    headers,
    body: body && JSON.stringify(body),
  });
  return { status: response.status, ...(await response.json()) };
};
const monitor = (id, body?) =>
  api(
    body ? 'PUT' : 'GET',
    `/v1/sites/plant/monitors/${id}`,
    body && { name: id, everyMs: 1_000, failAfter: 2, ...body },
  );
const ticketOf = async (id) => {
  await eventually(async () => (await monitor(id)).ticket).toBeDefined();
  return `/v1/tickets/${(await monitor(id)).ticket}`;
};

beforeAll(async () => {
  [erpAddress, prometheus] = [await listen(erp), await freeAddress()];
  stack = await startStack({
    services: ['intake', 'worker'],
    disposable: true,
    serviceEnv: { PERENNIAL_SITE_ALLOW: `${erpAddress},${prometheus}` },
    seed: async ({ mongodb, intake }) => {
      const store = openStore({ uri: mongodb });
      const seeded = {
        sites: await seedRegisters(store, intake, Date.now()),
        keys: await createDemoKeys(store, Date.now()),
      };
      await store.close();
      return seeded;
    },
  });
  const site = {
    id: 'plant',
    name: 'Plant',
    customer: 'acme',
    modules: ['inventory'],
    url: `http://${erpAddress}`,
    prometheus: `http://${prometheus}`,
  };
  await api('PUT', '/v1/registers/sites', { rows: [site] });
  await api('PUT', '/v1/registers/interfaces', {
    rows: [{ id: 'plant-mes', site: 'plant', kind: 'MES', name: 'MES', owner: 'li-wei' }],
  });
});
afterAll(async () => {
  erp.closeAllConnections();
  erp.close();
  await stopCheckedWithoutFigures(stack);
}, checkedStopMs);

test('an outage opens a P1 beside a hanging probe, and its recovery is noted', async () => {
  const http = (url, timeoutMs) => ({ how: 'http', url, timeoutMs });
  expect(await monitor('closed', { probe: http(`http://${await freeAddress()}/`) })).toMatchObject({
    status: 422,
  });
  await monitor('report', { probe: http('site:/report', 60_000), availability: false, level: 'none' });
  expect(await monitor('web', { probe: http('site:/') })).toMatchObject({ trial: { verdict: 'up' } });
  await eventually(async () => (await monitor('web')).state).toBe('up');
  Object.assign(plant, { hangs: true, status: 503 });
  const ticket = await ticketOf('web');
  expect(await api('GET', ticket)).toMatchObject({
    level: 'P1',
    description: expect.stringContaining('503'),
  });
  plant.status = 200;
  await eventually(async () => JSON.stringify(await api('GET', `${ticket}/timeline`))).toContain(
    'alert-ended',
  );
  expect((await api('GET', '/v1/sites/plant/availability')).downMs).toBeGreaterThan(0);
});

test('a job that stops sending heartbeats opens a ticket', async () => {
  const { heartbeatUrl } = await monitor('job', { probe: { how: 'heartbeat', graceMs: 3_600_000 } });
  expect((await fetch(heartbeatUrl, { method: 'POST' })).status).toBe(200);
  // The next heartbeat becomes due only now, so that the first one cannot be late.
  const overdue = { name: 'job', probe: { how: 'heartbeat', graceMs: 1_000 } };
  expect(await monitor('job?reason=overdue', overdue)).toMatchObject({ status: 200 });
  expect(await api('GET', await ticketOf('job'))).toMatchObject({
    level: 'P2',
    description: expect.stringContaining('The last heartbeat'),
  });
});

test.skipIf(!existsSync('/usr/bin/prometheus-alertmanager'))(
  'Prometheus feeds an interface monitor, and Alertmanager the alert hook',
  async ({ onTestFinished }) => {
    const [folder, alertmanager] = [mkdtempSync(join(tmpdir(), 'prometheus-')), await freeAddress()];
    const file = (name, content) => {
      writeFileSync(join(folder, name), JSON.stringify(content));
      return join(folder, name);
    };
    const rule = {
      alert: 'MesBacklog',
      expr: 'mes_queue > 100',
      labels: { site: 'plant', severity: 'warning' },
    };
    const prometheusFile = file('prometheus.yml', {
      global: { scrape_interval: '200ms', evaluation_interval: '200ms' },
      rule_files: [file('rules.yml', { groups: [{ name: 'mes', rules: [rule] }] })],
      alerting: { alertmanagers: [{ static_configs: [{ targets: [alertmanager] }] }] },
      scrape_configs: [{ job_name: 'erp', static_configs: [{ targets: [erpAddress] }] }],
    });
    const hook = {
      url: `${stack.ready.intake}/v1/hooks/alertmanager`,
      http_config: { authorization: { credentials: stack.ready.keys.agent } },
    };
    const alertmanagerFile = file('alertmanager.yml', {
      route: { receiver: 'desk', group_wait: '0s', group_interval: '1s' },
      receivers: [{ name: 'desk', webhook_configs: [hook] }],
    });
    const daemons = [
      [
        'prometheus',
        `--config.file=${prometheusFile}`,
        `--storage.tsdb.path=${folder}/tsdb`,
        `--web.listen-address=${prometheus}`,
        '--rules.alert.resend-delay=1s',
      ],
      [
        'prometheus-alertmanager',
        `--config.file=${alertmanagerFile}`,
        `--storage.path=${folder}/alerts`,
        `--web.listen-address=${alertmanager}`,
        '--cluster.listen-address=',
      ],
    ].map(([program, ...args]) => spawn(`/usr/bin/${program}`, args, { stdio: 'ignore' }));
    onTestFinished(async () => {
      await Promise.all(daemons.map((daemon) => daemon.kill('SIGKILL') && once(daemon, 'exit')));
      rmSync(folder, { recursive: true });
    });
    const backlog = (query) =>
      monitor('backlog', {
        probe: { how: 'promql', query },
        down: { above: 100 },
        interface: { id: 'plant-mes', measure: 'backlog' },
      });
    await eventually(() => backlog('mes_queue')).toMatchObject({ trial: { value: 0 } });
    expect(await backlog('mes_queue{')).toMatchObject({
      status: 422,
      detail: expect.stringContaining('parse error'),
    });
    plant.queue = 250;
    const ticket = await ticketOf('backlog');
    await eventually(() => api('GET', ticket)).toMatchObject({
      class: 'interface',
      assignee: 'li-wei',
      description: expect.stringContaining('250 > 100'),
    });
    await eventually(async () =>
      (await api('GET', '/v1/tickets?site=plant')).items.map(({ title }) => title),
    ).toContain('MesBacklog');
  },
  120_000,
);
