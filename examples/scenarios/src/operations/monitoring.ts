/** An outage, a stalled interface and a filling disk. Each scene throws unless Perennial did what it should. */
import assert from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { say } from '@perennial/legacy-erp/demo/program';
import { z } from 'zod';
import { withClient } from '../erp/database.ts';
import { startServer, stopServer } from '../erp/process.ts';
import { anything, siteId, sitePath, until, type World } from './world.ts';

const monitors = z.object({
  items: z.array(z.object({ id: z.string(), state: z.string(), ticket: z.string().optional() })),
});
const ticket = z.object({
  no: z.string(),
  level: z.string(),
  title: z.string(),
  class: z.string().optional(),
});
const availability = z.object({ percent: z.number(), downMs: z.number(), unknownMs: z.number() });
const forecast = z.object({
  earliest: z.string(),
  expected: z.string(),
  latest: z.string(),
  ticket: z.string(),
});

const everyMs = 1_000;

const monitorsOf = async ({ lead }: World) =>
  (await lead.call('GET', `/v1/monitors?site=${siteId}`, monitors)).items;

const allUp = (world: World): Promise<boolean> =>
  until('the monitors to be up', async () => (await monitorsOf(world)).every(({ state }) => state === 'up'));

const ticketOf = async (world: World, monitor: string): Promise<z.output<typeof ticket>> => {
  const no = await until(
    `the ticket of ${monitor}`,
    async () => (await monitorsOf(world)).find(({ id }) => id === monitor)?.ticket,
  );
  return world.lead.call('GET', `/v1/tickets/${no}`, ticket);
};

export const outage = async (world: World): Promise<void> => {
  const { lead, erp } = world;
  const from = encodeURIComponent(new Date().toISOString());
  const put = (id: string, name: string, probe: object, dependsOn: string[] = []) =>
    lead.call('PUT', `${sitePath}/monitors/${id}`, anything, { name, probe, everyMs, dependsOn });
  await put('database', '数据库 Database', { how: 'sql', query: 'SELECT 1' });
  await put('server', '应用服务器 ERP server', { how: 'tcp', host: 'site', port: erp.port }, ['database']);
  await put('health', '健康检查页 Health page', { how: 'http', url: 'site:/health' }, ['server']);
  await allUp(world);
  say('three monitors watch the site, and are up');
  await wait(5_000);

  await stopServer(erp.place);
  const stoppedAt = Date.now();
  say('the ERP was stopped');
  const { no, level, title } = await ticketOf(world, 'server');
  say(`${no} (${level}) opened by itself: ${title}`);
  await wait(5_000);
  await startServer(erp);
  const stoppedMs = Date.now() - stoppedAt;
  await allUp(world);

  const { percent, downMs, unknownMs } = await lead.call(
    'GET',
    `${sitePath}/availability?from=${from}`,
    availability,
  );
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;
  say(
    `the ERP is back after ${seconds(stoppedMs)}: ${seconds(downMs)} counted as down, ${seconds(unknownMs)} unknown, availability ${percent.toFixed(1)} %`,
  );
  const { items } = await lead.call(
    'GET',
    `/v1/tickets?site=${siteId}&level=P1`,
    z.object({ items: z.array(ticket) }),
  );
  assert.deepEqual(
    items.map((one) => one.no),
    [no],
    'one outage must open exactly one P1',
  );
  assert(
    Math.abs(downMs - stoppedMs) <= 3 * everyMs,
    'the downtime must match the time for which the ERP was stopped',
  );
};

export const stalledInterface = async (world: World): Promise<void> => {
  const transfer = () =>
    withClient(world.erp.database, (client) => client.query('UPDATE mes_sync SET at = now()'));
  await transfer();
  await world.lead.call('PUT', `${sitePath}/monitors/mes`, anything, {
    name: 'MES 最近一次成功 Last success',
    probe: { how: 'sql', query: 'SELECT round(extract(epoch FROM now() - at)) FROM mes_sync' },
    everyMs,
    down: { above: 5 },
    dependsOn: ['database'],
    interface: { id: 'live-mes', measure: 'last-success' },
  });
  await until('the interface to be up', () =>
    transfer().then(async () =>
      (await monitorsOf(world)).some(({ id, state }) => id === 'mes' && state === 'up'),
    ),
  );
  say('the MES interface stops transferring');
  const { no } = await ticketOf(world, 'mes');
  const opened = await until('its class', async () => {
    const found = await world.lead.call('GET', `/v1/tickets/${no}`, ticket);
    return found.class === 'interface' && found;
  });
  say(`${no} (${opened.level}, class ${opened.class}) opened by itself: ${opened.title}`);
};

export const fillingDisk = async ({ lead }: World): Promise<void> => {
  const [days, limit, perDay, daysLeft] = [45, 500e9, 3e9, 20];
  const samples = Array.from({ length: days }, (_, i) => {
    const ago = days - 1 - i;
    const noise = 2e9 * Math.sin(i * i);
    return {
      at: new Date(Date.now() - ago * dayMs).toISOString(),
      value: limit - (daysLeft + ago) * perDay + noise,
      limit,
    };
  });
  const {
    earliest,
    expected,
    latest,
    ticket: no,
  } = await lead.call('POST', `${sitePath}/capacity/disk-data/samples`, forecast, { samples });
  const full = new Date(Date.now() + daysLeft * dayMs).toISOString().slice(0, 10);
  say(
    `a disk with ${days} days of generated samples will be full on ${full}: forecast ${expected} (${earliest} to ${latest}), ticket ${no}`,
  );
  assert(earliest <= full && full <= latest, 'the forecast range must hold the true date');
};
