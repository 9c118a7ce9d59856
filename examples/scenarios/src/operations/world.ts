/** One of Acme's sites with the demo ERP and pgBackRest, and Perennial beside it. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { isThere, type Signer, sign, signIn, withPasskey } from '@perennial/legacy-erp/demo/http';
import { type Ready, startStack } from '@perennial/legacy-erp/demo/stack';
import { z } from 'zod';
import { type BackupSite, startBackupSite } from '../backup-site.ts';
import { createSite } from '../create-site.ts';
import { environment } from '../env.ts';
import { withClient } from '../erp/database.ts';
import type { Site } from '../erp/place.ts';
import { startServer, stopServer } from '../erp/process.ts';
import { sitePorts } from '../ports.ts';

export const siteId = 'acme-live';
export const sitePath = `/v1/sites/${siteId}`;
export const anything = z.unknown();

export type World = { ready: Ready; erp: Site; backups: BackupSite } & Record<
  'lead' | 'engineer' | 'owner',
  Signer
>;

const patienceMs = 90_000;

/** Polls until `look` returns something. */
export const until = async <T>(what: string, look: () => Promise<T | undefined | false>): Promise<T> => {
  for (const end = Date.now() + patienceMs; Date.now() < end; await wait(250)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`waited ${patienceMs / 1_000} s in vain for ${what}`);
};

export const signWhenThere = async (signer: Signer, approval: string): Promise<void> => {
  await until(approval, () => isThere(signer, approval));
  await sign(signer, approval);
};

/** Whatever it opens is added to `closing`, also when something fails. */
export const openWorld = async (dir: string, closing: (() => Promise<unknown>)[]): Promise<World> => {
  const folder = await mkdtemp(join(tmpdir(), 'perennial-operations-'));
  closing.push(() => rm(folder, { recursive: true, force: true }));
  const server = await startPostgres();
  closing.push(server.stop);
  const backups = await startBackupSite();
  closing.push(backups.stop);
  const { claim, release } = sitePorts();
  closing.push(async () => release());
  const erp = await createSite({
    folder,
    server: server.url,
    name: siteId,
    port: await claim(),
    version: '1.0.0',
  });
  await startServer(erp);
  closing.push(() => stopServer(erp.place));
  await withClient(erp.database, (client) =>
    client.query(`CREATE TABLE mes_sync AS SELECT now() AS at;
      CREATE ROLE watcher LOGIN PASSWORD 'watcher' IN ROLE pg_read_all_data, pg_monitor`),
  );

  const settings = {
    ACME_LIVE_DB: erp.database.replace(/\/\/.*@/, '//watcher:watcher@'),
    PERENNIAL_SITE_FOLDERS: backups.target.folder,
  };
  const { ready, stop } = await startStack(dir, settings, environment);
  closing.push(stop);
  const signer = async (role: string): Promise<Signer> => {
    const person = ready.people[role];
    if (!person) throw new Error(`the demo has no user with the role ${role}`);
    return withPasskey(await signIn(ready.intake, person));
  };
  const [lead, engineer, owner] = await Promise.all([
    signer('lead'),
    signer('engineer'),
    signer('customer-owner'),
  ]);
  const site = {
    id: siteId,
    name: 'Acme 无锡工厂',
    customer: 'acme',
    url: `http://127.0.0.1:${erp.port}`,
    readOnlyConnection: 'env:ACME_LIVE_DB',
    target: backups.target,
  };
  await lead.call('PUT', '/v1/registers/sites', anything, { rows: [site] });
  const mes = { id: 'live-mes', site: siteId, kind: 'MES', name: 'MES 报工接口', owner: '陈杰' };
  await lead.call('PUT', '/v1/registers/interfaces', anything, { rows: [mes] });
  return { ready, erp, backups, lead, engineer, owner };
};
