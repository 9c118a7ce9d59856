/** The customers' systems of the demo's runs: one PostgreSQL server and five small ERP sites. They outlast a restart. */
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { startKeptPostgres } from '@perennial/connectors/testing/postgres';
import { tourSites } from '@perennial/devstack/local-services';
import { readJson, writeJson } from '@perennial/devstack/process/files';
import { createErpDatabase } from '@perennial/legacy-erp/demo/databases';
import { createLegacyDatabase, fillPostgres } from '@perennial/legacy-erp/fill/postgres';
import { legacyOf } from '@perennial/legacy-erp/legacy';
import { createSite } from '../create-site.ts';
import { type DemoPlace, settingOf } from '../demo/sites.ts';
import { placeOf } from '../erp/place.ts';
import { startServer, stopServer } from '../erp/process.ts';
import { sitePorts } from '../ports.ts';
import { faultySite, migrationSecret, migrationSites } from './plans.ts';

/** Connection strings, by the name of their secret. */
type Secrets = Record<string, string>;
type Stored = { port: number; sites: { id: string; port: number; database: string }[]; secrets: Secrets };

export type Systems = { places: DemoPlace[]; secrets: Secrets };

const flags = ['wal_level=logical', 'jit=off', 'shared_buffers=32MB', 'max_wal_size=64MB'].flatMap((one) => [
  '-c',
  one,
]);

const create = async (
  home: string,
  server: string,
  claimPort: () => Promise<number>,
): Promise<Omit<Stored, 'port'>> => {
  const secrets: Secrets = {};
  for (const [i, site] of Object.values(migrationSites).entries()) {
    const old = await createLegacyDatabase(server, `erp2009_${i}`);
    await fillPostgres(old, legacyOf({ rows: 6_000, seed: i + 7, flavour: 'postgres', faults: 'none' }));
    secrets[migrationSecret(site, 'LEGACY')] = old;
    secrets[migrationSecret(site, 'NEW')] = await createErpDatabase(server, `erp_${i}`);
    secrets[migrationSecret(site, 'REHEARSAL')] = await createErpDatabase(server, `erp_rehearsal_${i}`);
  }
  const sites: Stored['sites'] = [];
  for (const id of tourSites) {
    const { port, database } = await createSite({
      folder: join(home, id),
      server,
      name: id,
      port: await claimPort(),
      version: '1.0.0',
      faults: id === faultySite ? ['wrong-totals'] : [],
    });
    sites.push({ id, port, database });
    secrets[settingOf(id)] = database;
  }
  return { sites, secrets };
};

/** Adds what it has started to `closing`, also when it fails. */
export const openSystems = async (home: string, closing: (() => Promise<unknown>)[]): Promise<Systems> => {
  const [file, databases] = [join(home, 'systems.json'), join(home, 'postgres')];
  const known = readJson<Stored>(file);
  closing.push(() => Promise.all(tourSites.map((id) => stopServer(placeOf(join(home, id))))));
  if (known && !existsSync(databases))
    throw new Error('their sample databases were lost in a crash; npm start -- --fresh makes a new demo');
  // An interrupted first attempt has registered nothing yet.
  if (!known) await rm(home, { recursive: true, force: true });
  await mkdir(home, { recursive: true });

  const { claim, release } = sitePorts();
  closing.push(async () => release());
  const port = known?.port ?? (await claim());
  const server = await startKeptPostgres(databases, port, flags);
  closing.push(server.stop);
  const stored = known ?? { port, ...(await create(home, server.url, claim)) };
  writeJson(file, stored);

  const places = stored.sites.map(({ id, ...site }) => ({
    id,
    site: { ...site, place: placeOf(join(home, id)) },
    fault: undefined,
    hasAgent: false,
  }));
  for (const { site } of places) await startServer(site);
  return { places, secrets: stored.secrets };
};
