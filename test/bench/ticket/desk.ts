/** All services of a release, with mail, and the requests of its users. */
import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { systemActor } from '@perennial/domain/scope/rules';
import { type Db, MongoClient } from 'mongodb';

export type Desk = {
  intake: string;
  /** API key of an agent of the demo's vendor. */
  key: string;
  mongodb: string;
  db: Db;
  /** By process name. */
  pids: Record<string, number>;
  /** Returns an agent's key for each. */
  addTenants: (count: number) => Promise<string[]>;
  stop: () => Promise<void>;
};

/** `checkout`: this one, or a folder with another release after its `npm ci` and set-up. */
export const startDesk = async (checkout: string, env: Record<string, string> = {}): Promise<Desk> => {
  const load = (file: string) => import(resolve(checkout, 'packages', file));
  const { startStack } = await load('testkit/src/stack/start.ts');
  const { openStore } = await load('features/src/open-store.ts');
  const { seedRegisters } = await load('devstack/src/demo/seed.ts');
  const { createDemoKeys } = await load('devstack/src/demo/keys.ts');
  const { ready, pids, stop } = await startStack({
    services: true,
    serviceEnv: { LOG_LEVEL: 'error', ...env },
    seed: async ({ mongodb, intake }: Pick<Desk, 'mongodb' | 'intake'>) => {
      const store = openStore({ uri: mongodb });
      const sites = await seedRegisters(store, intake, Date.now());
      const keys = await createDemoKeys(store, Date.now());
      await store.close();
      return { sites, keys };
    },
  });
  const client = new MongoClient(ready.mongodb, { appName: 'bench' });
  return {
    intake: ready.intake,
    key: ready.keys.agent,
    mongodb: ready.mongodb,
    db: client.db(),
    pids: pids(),
    async addTenants(count) {
      const { seedTenant } = await load('features/src/testing/tenant.ts');
      const store = openStore({ uri: ready.mongodb });
      const keys: string[] = [];
      for (let i = 0; i < count; i += 1) {
        const scope = { tenant: `vendor-${i}`, actor: systemActor, requestId: 'bench' };
        await seedTenant(store, scope.tenant, { from: '2026-01-01', to: '2035-12-31' });
        const draft = { role: 'agent', name: 'bench', expiresAt: Date.now() + 3_600_000 };
        keys.push((await store.keys.create(scope, draft)).secret);
      }
      await store.close();
      return keys;
    },
    stop: () => client.close().then(stop),
  };
};

/** A write has an idempotency key, as those of the console and the CLI do. */
export const call = async <Answer = { no: string }>(
  { intake, key }: Pick<Desk, 'intake' | 'key'>,
  path: string,
  body?: object,
): Promise<Answer> => {
  const headers = { Authorization: `Bearer ${key}` };
  const write = body && {
    method: 'POST',
    headers: { ...headers, 'Content-Type': 'application/json', 'Idempotency-Key': randomUUID() },
    body: JSON.stringify(body),
  };
  const response = await fetch(`${intake}/v1${path}`, write ?? { headers });
  const text = await response.text();
  if (!response.ok) throw new Error(`${path} returned ${response.status}: ${text}`);
  return JSON.parse(text);
};

/** Returns the ticket's number. Its requester is mailed. */
export const open = async (desk: Desk, title: string, more: object = {}): Promise<string> => {
  const { no } = await call(desk, '/tickets', {
    title,
    description: title,
    module: 'inventory',
    site: 'acme-shanghai',
    impact: 'user',
    urgency: 'normal',
    requester: { name: 'Wang Fang', email: 'wang.fang@acme.example' },
    ...more,
  });
  return no;
};

/** The requester is mailed. */
export const reply = (desk: Desk, no: string, text: string): Promise<unknown> =>
  call(desk, `/tickets/${no}/updates`, { text });
