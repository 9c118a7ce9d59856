/** The old ERP and the new one, each on a server of its own, and Perennial between them. */
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { environment } from '../env.ts';
import type { Flavour } from '../faults/fault.ts';
import { fillMariadb } from '../fill/mariadb.ts';
import { createLegacyDatabase, fillPostgres } from '../fill/postgres.ts';
import { type AnswerKey, type Legacy, type LegacyOptions, legacyOf } from '../legacy.ts';
import { createErpDatabase } from './databases.ts';
import { type Stack, startStack } from './stack.ts';

/** As in a real house, changes survive; those of the old system are followed by its log. */
const serverFlags = [
  '-c',
  'fsync=on',
  '-c',
  'wal_level=logical',
  '-c',
  'max_wal_size=2GB',
  '-c',
  'shared_buffers=256MB',
];

export type World = {
  servers: { old: OldServer; erp: TestPostgres };
  urls: { old: string; erp: string };
  /** What was filled in, and which faults were planted. */
  key: AnswerKey;
  stack: Stack;
};

type OldServer = Pick<TestPostgres, 'url' | 'crash' | 'stop'>;

/** The old ERP as each flavour runs it: its server, the database on it, and the name the plan knows it by. */
const oldSystems = {
  postgres: {
    setting: 'DEMO_ERP_LEGACY',
    start: (): Promise<OldServer> => startPostgres(serverFlags),
    create: (server: OldServer) => createLegacyDatabase(server.url, 'erp2009'),
    fill: fillPostgres,
  },
  mariadb: {
    setting: 'DEMO_ERP_MARIADB',
    start: async (): Promise<OldServer> => {
      const { url, ...server } = await startMariadb();
      return { ...server, url: url() };
    },
    create: async (server: OldServer) => server.url,
    fill: (uri: string, legacy: Legacy) => fillMariadb({ uri }, legacy),
  },
} satisfies Record<Flavour, unknown>;

type Of = {
  legacy: LegacyOptions;
  /** Where the stack keeps its data. */
  dir: string;
  portBase?: string;
  /** For its services. */
  settings?: Record<string, string>;
};

/** What was opened stands in `closing`, also when something fails. */
export const openWorld = async (
  { legacy, dir, portBase, settings = {} }: Of,
  closing: (() => Promise<unknown>)[],
): Promise<World> => {
  const system = oldSystems[legacy.flavour];
  const [old, erp] = await Promise.all([system.start(), startPostgres(serverFlags)]);
  closing.push(old.stop, erp.stop);
  const urls = {
    old: await system.create(old),
    erp: await createErpDatabase(erp.url, 'erp'),
  };
  const rehearsal = await createErpDatabase(erp.url, 'erp_rehearsal');
  const databases = {
    [system.setting]: urls.old,
    DEMO_ERP_NEW: urls.erp,
    DEMO_ERP_REHEARSAL: rehearsal,
  };
  const [key, stack] = await Promise.all([
    system.fill(urls.old, legacyOf(legacy)),
    startStack(dir, { ...settings, ...databases }, environment, portBase),
  ]);
  closing.push(stack.stop);
  return { servers: { old, erp }, urls, key, stack };
};
