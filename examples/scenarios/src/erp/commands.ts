/** What a site's `./erp` can do; whoever upgrades it writes these into a recipe. Each may be repeated. */
import { cp, mkdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { setTimeout as rest } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { backup, checkRestore, hasSnapshot, newestBackup, restoreSnapshot, takeSnapshot } from './copies.ts';
import { dbOf, withClient } from './database.ts';
import type { Site } from './place.ts';
import { healthOf, startServer, stopServer } from './process.ts';
import { upTo } from './release.ts';
import { migrate, schemaVersion } from './schema.ts';

/** Where releases come from: in a real house a registry or a share. */
const shelf = (version: string): string => fileURLToPath(new URL(`../releases/${version}`, import.meta.url));

/**
 * With those before it, whose scripts the database goes through. Each is copied and switched to in one move, so that it may
 * be cut off anywhere.
 */
const install = async ({ place }: Site, version: string): Promise<void> => {
  const part = place.at('releases', `.part-${process.pid}`);
  await mkdir(place.at('releases'), { recursive: true });
  for (const one of upTo(version)) {
    if (place.has(`releases/${one}`)) continue;
    await cp(shelf(one), part, { recursive: true });
    await rename(part, place.at('releases', one));
  }
  const link = place.at(`.current-${process.pid}`);
  await symlink(`releases/${version}`, link);
  await rename(link, place.at('current'));
};

/** Users are off once no movement is under way any more. */
const close = async ({ place, port }: Site): Promise<void> => {
  await writeFile(place.at('maintenance'), '');
  while (((await healthOf(port))?.busy ?? 0) > 0) await rest(20);
};

/** From now on the snapshot lacks what users write. */
const open = async ({ place }: Site): Promise<void> => {
  await rm(place.at('snapshot-is-whole'), { force: true });
  await rm(place.at('maintenance'), { force: true });
};

const snapshot = async ({ place, database }: Site): Promise<void> => {
  await takeSnapshot(database);
  await writeFile(place.at('snapshot-is-whole'), '');
};

/** As it was, where nobody has written since; else version by version, which keeps what was written. */
const migrateBack = async ({ place, database }: Site, version: string): Promise<void> => {
  if (place.has('snapshot-is-whole') && (await hasSnapshot(database))) return restoreSnapshot(database);
  return withClient(database, (client) => migrate(client, place, version));
};

const regression = ({ place, database }: Site): Promise<string> =>
  withClient(database, async (client) => {
    const { functions } = await place.release(await place.version());
    const wrong: string[] = [];
    for (const [name, query] of Object.entries(functions))
      if ((await dbOf(client).query(`${query} LIMIT 1`)).length > 0) wrong.push(name);
    return wrong.length === 0 ? 'passed' : `not so: ${wrong.join(', ')}`;
  });

const facts = async ({ place }: Site): Promise<string> => {
  const newest = await newestBackup(place);
  return `version=${await place.version()}${newest ? `\nbackup=${newest.backup.at}` : ''}`;
};

/** A question: its answer is the exit code. */
const answer = (yes: boolean): number => (yes ? 0 : 1);

type Command = (site: Site, version: string) => Promise<unknown>;

export const commands: Readonly<Record<string, Command>> = {
  install,
  'start': startServer,
  'stop': ({ place }) => stopServer(place),
  close,
  open,
  'backup': async ({ place, database }) => `backup=${await backup(database, place)}`,
  'check-restore': ({ place, database }) => checkRestore(database, place),
  snapshot,
  'restore-snapshot': ({ database }) => restoreSnapshot(database),
  'migrate': ({ place, database }, version) =>
    withClient(database, (client) => migrate(client, place, version)),
  'migrate-back': migrateBack,
  regression,
  facts,
  'is-installed': async ({ place }, version) => answer((await place.version()) === version),
  'is-migrated': async ({ database }, version) =>
    answer((await withClient(database, schemaVersion)) === version),
  'is-closed': async ({ place }) => answer(place.isClosed()),
  'is-started': async ({ place, port }) =>
    answer((await healthOf(port))?.version === (await place.version())),
  'has-snapshot': async ({ place }) => answer(place.has('snapshot-is-whole')),
};
