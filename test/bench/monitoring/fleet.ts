/** Sites with monitors, all of which watch one server in this process. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { demoTenant, seedRegisters } from '@perennial/devstack/demo/seed';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { monitorBody, withDefaults } from '@perennial/features/prevention/monitor/model';
import type { Store } from '@perennial/features/store';
import { startStack } from '@perennial/testkit/stack/start';

export const scope = { tenant: demoTenant, actor: systemActor, requestId: 'bench' };
export const monitorsPerSite = 20;

export const addSite = async (
  store: Store,
  id: string,
  url: string,
  monitors: readonly object[],
): Promise<void> => {
  const site = siteRow.parse({
    id,
    name: id,
    customer: 'acme',
    url,
    modules: ['inventory'],
    maintenance: { weekly: [{ days: ['sun'], from: '02:00', to: '02:01' }] },
  });
  await store.registers.put(scope, 'sites', [site], undefined);
  const put = monitors.map((one, i) => ({
    id: `m${i}`,
    settings: withDefaults(monitorBody.parse({ name: `m${i}`, ...one })),
  }));
  await store.monitors.save(scope, site, { put, reason: undefined });
};

/** `failedAt` has the paths that return 503, with the time of their last request. */
export const openFleet = async (services: ('intake' | 'worker')[]) => {
  const failedAt = new Map<string, number>();
  const server = createServer(({ url = '' }, response) => {
    if (failedAt.has(url)) failedAt.set(url, performance.now());
    response.writeHead(failedAt.has(url) ? 503 : 200).end('ok');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const stack = await startStack({
    services,
    serviceEnv: { LOG_LEVEL: 'error', PERENNIAL_SITE_ALLOW: `127.0.0.1:${port}` },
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
  const store = openStore({ uri: stack.ready.mongodb, masterKey: stack.masterKey });
  return {
    stack,
    store,
    failedAt,
    port,
    url: `http://127.0.0.1:${port}`,
    intake: stack.ready.intake,
    key: stack.ready.keys?.agent ?? '',
    async [Symbol.asyncDispose]() {
      await store.close();
      await stack.stop();
      server.close();
    },
  };
};

export type Fleet = Awaited<ReturnType<typeof openFleet>>;
