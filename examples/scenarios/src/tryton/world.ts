/** Starts everything that the demo needs: PostgreSQL, four Tryton sites with their users, and Perennial. */
import { chmod, copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { say } from '@perennial/legacy-erp/demo/program';
import { sitePorts } from '../ports.ts';
import { type Server, startServer } from './database.ts';
import { installTryton, newVersion, oldVersion, seedData } from './install.ts';
import { exampleFile } from './run.ts';
import { control, createSite, type TrytonSite } from './sites.ts';
import { type People, startVendor, stopPerennial } from './vendor.ts';
import { startWriter, type Writer } from './writer.ts';

export type LiveSite = TrytonSite & { writer: Writer };

export type World = {
  home: string;
  server: Server;
  people: People;
  staging: TrytonSite;
  /** Upgraded, and rolled back later. */
  suzhou: LiveSite;
  /** Its own script fails after the schema migration. */
  wuxi: LiveSite;
  /** Reached only through its site agent. */
  ningbo: LiveSite;
};

/** Registers something to close when the demo ends, however it ends. */
export type Defer = (close: () => Promise<unknown>) => void;

export const openWorld = async (defer: Defer): Promise<World> => {
  if (process.platform !== 'linux') throw new Error('This demo needs Linux.');
  await Promise.all([oldVersion, newVersion].map(installTryton));
  const home = await mkdtemp(join(tmpdir(), 'perennial-tryton-'));
  defer(() => rm(home, { recursive: true, force: true }));
  // Under root, PostgreSQL runs as another user.
  await chmod(home, 0o755);
  const server = await startServer(home);
  defer(server.stop);
  const seed = await seedData(server);
  const ports = sitePorts();
  defer(async () => ports.release());

  const create = async (id: string) => createSite(server, seed, home, id, await ports.claim());
  const sites = await Promise.all([create('staging'), create('suzhou'), create('wuxi'), create('ningbo')]);
  const [staging, suzhou, wuxi, ningbo] = sites;
  await copyFile(exampleFile('custom.sh'), join(wuxi.folder, 'custom.sh'));

  // Closed in reverse order, so that Perennial cannot start a site again.
  for (const site of sites) defer(() => control(site, 'stop'));
  defer(stopPerennial);
  const people = await startVendor({
    PERENNIAL_SITE_FOLDERS: [staging, suzhou, wuxi].map(({ folder }) => folder).join(),
    PERENNIAL_SITE_ALLOW: [server.host, ...sites.map(({ url }) => new URL(url).host)].join(),
  });

  await Promise.all(sites.map((site) => control(site, 'start')));
  const withUser = (site: TrytonSite): LiveSite => {
    const writer = startWriter(site);
    defer(writer.stop);
    return { ...site, writer };
  };
  say(
    `three sites and a staging site run Tryton ${oldVersion}; users add parties and attachments from now on`,
  );
  return {
    home,
    server,
    people,
    staging,
    suzhou: withUser(suzhou),
    wuxi: withUser(wuxi),
    ningbo: withUser(ningbo),
  };
};
