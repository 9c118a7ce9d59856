/** A customer's site with the demo ERP in it: a folder, a database of its own, and goods in stock. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import pg from 'pg';
import { book } from './erp/book.ts';
import { commands } from './erp/commands.ts';
import { inTransaction, withClient } from './erp/database.ts';
import { placeOf, type Site } from './erp/place.ts';

const tool = fileURLToPath(new URL('./erp/main.ts', import.meta.url));
/** Each command is a process of its own: what one has compiled, the next need not compile again. */
const compiled = fileURLToPath(new URL('../../../.devstack/compiled', import.meta.url));

export type NewSite = {
  /** Absolute; made where it is not there. */
  folder: string;
  /** URL of a role that may create databases; `name` is the database. */
  server: string;
  name: string;
  port: number;
  version: string;
  /** Planted ones; they show in 1.3.0. */
  faults?: readonly string[];
};

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

const goods = [
  ['SYR-05', '一次性注射器 5ml', '支', '0.35'],
  ['GLV-M', '检查手套 M', '双', '0.42'],
  ['CAT-18', '留置针 18G', '支', '6.80'],
  ['MSK-01', '医用外科口罩', '只', '0.25'],
] as const;

const fill = (url: string, site: Site, version: string): Promise<void> =>
  withClient(url, async (client) => {
    const release = await site.place.release(version);
    await inTransaction(client, async (db) => {
      for (const [item, name, unit, price] of goods) {
        await db.query('INSERT INTO item (item_no, name, unit, price) VALUES ($1, $2, $3, $4)', [
          item,
          name,
          unit,
          price,
        ]);
        for (const [i, lot] of ['L2511-1', 'L2512-4', 'L2601-2'].entries())
          await book(db, release, {
            id: crypto.randomUUID(),
            item,
            place: `${i === 2 ? 'B' : 'A'}-0${i + 1}`,
            lot,
            qty: `${(i + 1) * 120}.5`,
          });
      }
    });
  });

/** Installed, filled and stopped. */
export const createSite = async ({
  folder,
  server,
  name,
  port,
  version,
  faults = [],
}: NewSite): Promise<Site> => {
  await mkdir(folder, { recursive: true });
  await withClient(server, (client) => client.query(`CREATE DATABASE ${pg.escapeIdentifier(name)}`));
  const url = new URL(server);
  url.pathname = `/${name}`;
  const site = { place: placeOf(folder), database: url.href, port };
  const launcher = `#!/bin/sh
NODE_COMPILE_CACHE=${quoted(compiled)} exec ${quoted(process.execPath)} ${quoted(tool)} "$@"
`;
  await writeFile(join(folder, 'erp'), launcher, { mode: 0o755 });
  await commands.install?.(site, version);
  await commands.migrate?.(site, version);
  await fill(url.href, site, version);
  await writeFile(join(folder, 'faults'), faults.join('\n'));
  return site;
};
