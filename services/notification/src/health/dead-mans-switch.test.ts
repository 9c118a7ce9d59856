import { once } from 'node:events';
import { createServer } from 'node:http';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { createMetrics, scrape } from '@perennial/service-kit/metrics';
import { expect, onTestFinished, test } from 'vitest';
import { maxIdleMs, pingIfHealthy } from './dead-mans-switch.ts';
import { watchDesk } from './watch.ts';

const aDesk = async () => {
  const state = { now: 0, intake: 0, worker: 0, storeDown: false, status: 200, pings: 0, down: [] };
  const server = createServer((_, response) => {
    state.pings += 1;
    response.writeHead(state.status).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const read = async (value: number) => {
    if (state.storeDown)
      throw new DomainError('store.unavailable', msg('service.unreachable', { service: 'store' }));
    return value;
  };
  const health = {
    idleMs: (name) => read(state[name]),
    overdueMs: () => read(0),
    parked: () => read(0),
    failingTasks: () => read(0),
  };
  const metrics = createMetrics('notification');
  const { hooks, idleMs } = watchDesk(metrics, health, () => state.now);
  hooks.onProgress('notices');
  hooks.onProgress('deliveries');
  const logger = { warn: ({ down }) => Object.assign(state, { down }) };
  const url = `http://127.0.0.1:${server.address().port}/secret`;
  return { state, hooks, metrics, ping: () => pingIfHealthy({ url, idleMs, logger }) };
};

test('a desk that works calls the monitor', async () => {
  const { state, ping } = await aDesk();
  Object.assign(state, { now: maxIdleMs, intake: maxIdleMs, worker: maxIdleMs });
  expect([await ping(), state.pings]).toEqual([true, 1]);
});

test.each([
  ['worker', { worker: maxIdleMs + 1 }],
  ['worker', { worker: Number.POSITIVE_INFINITY }],
  ['intake', { intake: maxIdleMs + 1 }],
  ['store', { storeDown: true }],
])('there is no call while only the %s is down', async (name, fault) => {
  const { state, ping } = await aDesk();
  Object.assign(state, fault);
  expect([await ping(), state.pings, state.down]).toEqual([false, 0, [name]]);
});

test.each(['notices', 'deliveries'])('there is no call while only the loop of %s runs', async (queue) => {
  const { state, hooks, ping } = await aDesk();
  state.now = maxIdleMs + 1;
  hooks.onProgress(queue);
  expect([await ping(), state.pings, state.down]).toEqual([false, 0, ['dispatcher']]);
});

test('a refusal by the monitor is an error', async () => {
  const { state, ping } = await aDesk();
  state.status = 404;
  await expect(ping()).rejects.toThrow('the monitor responded with status 404');
});

test('the other metrics are still served while the store is down', async () => {
  const { state, metrics } = await aDesk();
  state.storeDown = true;
  const text = await (await scrape(metrics)).text();
  expect(text).toMatch(/^notification_backlog_age_seconds\{.*\} nan$/im);
  expect(text).toMatch(/^deliveries_total\{.*\} 0$/m);
});
