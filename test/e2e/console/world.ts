import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { seedDemo } from '@perennial/devstack/demo/seed';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Aside, openAside } from '@perennial/testkit/stack/aside';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, vi } from 'vitest';
import { isolateTests } from '../browser/isolate.ts';
import { addDesk, openBrowser } from '../browser/open.ts';
import { type Visits, visitsTo } from '../browser/visits.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';

/** One pair of databases for each migration, because a plan must cover every table of its source. */
const databaseNames = ['item_old', 'item_new', 'lot_old', 'lot_new'] as const;
type DatabaseName = (typeof databaseNames)[number];

export type World = {
  stack: TestStack;
  aside: Aside;
  visits: Visits;
  /** Script errors on the pages of all people. */
  faults: string[];
  scope: Scope;
  /** A temporary folder, in which scripted sites are allowed. */
  folder: string;
  /** The URL of the PostgreSQL server, with a role that may create databases. */
  databaseServer: string;
  /** Runs statements in the source or target database of the migrations. */
  inDatabase: (name: DatabaseName, ...statements: string[]) => Promise<(string | null)[][]>;
  ticket: (no: string) => Promise<TicketRecord | undefined>;
  /** A workflow's search attributes. */
  attributes: (workflow: string) => Promise<Record<string, unknown>>;
  /** Posts with the agent's API key. */
  post: (path: string, body: object) => Promise<{ no: string }>;
  close: () => Promise<void>;
};

/** Returns the world, which exists only once the tests run. */
export type Its = () => World;

export const eventually = (look: () => Promise<void>): Promise<void> =>
  vi.waitFor(look, { timeout: 60_000, interval: 200 });

const openWorld = async (): Promise<World> => {
  const [databases, folder] = await Promise.all([
    startPostgres(),
    mkdtemp(join(tmpdir(), 'perennial-site-')),
  ]);
  const inDatabase: World['inDatabase'] = async (name, ...statements) => {
    const connectionString = databases.url.replace(/postgres$/, name);
    const client = await openSession({ connectionString, name: 'journey', schema: 'public' });
    try {
      let rows: (string | null)[][] = [];
      for (const statement of statements) rows = await textRows(client, statement, []);
      return rows;
    } finally {
      await client.end();
    }
  };
  const server = await openSession({ connectionString: databases.url, name: 'journey', schema: 'public' });
  for (const name of databaseNames) await textRows(server, `CREATE DATABASE ${name}`, []);
  await server.end();
  const urlOf = (name: string): string => databases.url.replace(/postgres$/, name);
  const stack = await startStack({
    services: true,
    disposable: true,
    serviceEnv: {
      ...Object.fromEntries(databaseNames.map((name) => [`JOURNEY_${name.toUpperCase()}`, urlOf(name)])),
      PERENNIAL_SITE_FOLDERS: folder,
    },
    seed: (addresses, dir) => seedDemo({ ...addresses, dir }),
  }).catch(async (error: unknown) => {
    await databases.stop();
    throw error;
  });
  const aside = await openAside(stack);
  const browser = await openBrowser();
  const faults: string[] = [];
  const scope: Scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'journey' };
  return {
    stack,
    aside,
    faults,
    scope,
    folder,
    inDatabase,
    databaseServer: databases.url,
    visits: visitsTo(stack.ready, () => addDesk(browser, { locale: 'en-GB' }, faults)),
    ticket: async (no) => (await aside.store.tickets.get(scope, no))?.record,
    attributes: async (workflow) => {
      const run = await aside.temporal.client.workflow.getHandle(workflow).describe();
      return Object.fromEntries(
        run.typedSearchAttributes.getAll().map(({ key, value }) => [key.name, value]),
      );
    },
    post: async (path, body) => {
      const response = await fetch(`${stack.ready.intake}${path}`, {
        method: 'POST',
        headers: {
          'Authorization': `Bearer ${stack.ready.keys?.agent}`,
          'Content-Type': 'application/json',
        },
        body: JSON.stringify(body),
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${path}: ${text}`);
      return JSON.parse(text);
    },
    close: async () => {
      await browser.close();
      await aside.close();
      await stopChecked(stack).finally(async () => {
        await databases.stop();
        await rm(folder, { recursive: true, force: true });
      });
    },
  };
};

/** Starts one stack and one browser for the calling test file. */
export const setUpWorld = (): Its => {
  let world: World | undefined;
  const its: Its = () => {
    if (!world) throw new Error('the stack of the journeys has not started');
    return world;
  };
  beforeAll(async () => {
    world = await openWorld();
  }, 360_000);
  afterAll(() => world?.close(), checkedStopMs);
  isolateTests(its);
  return its;
};
