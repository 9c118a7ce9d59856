/** The customer's Tryton installations, as they are before Perennial knows of them. */
import { cp, mkdir, readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import type { Server } from './database.ts';
import { oldVersion, releases, type Seed } from './install.ts';
import { exampleFile, run } from './run.ts';

export type TrytonSite = {
  /** Also the name of its database. */
  id: string;
  folder: string;
  url: string;
  database: string;
  readOnly: string;
  /** What its scripts need besides `DATABASE_URL`. */
  env: { PORT: string; PATH: string; TEST_PASSWORD?: string };
};

export const createSite = async (
  server: Server,
  seed: Seed,
  home: string,
  id: string,
  port: number,
): Promise<TrytonSite> => {
  const folder = join(home, id);
  await mkdir(folder);
  await symlink(releases, join(folder, 'releases'));
  await symlink(`releases/${oldVersion}`, join(folder, 'current'));
  await cp(seed.files, join(folder, 'files', id), { recursive: true });
  return {
    id,
    folder,
    url: `http://127.0.0.1:${port}`,
    database: await server.createDatabase(id, seed.dump),
    readOnly: server.urlOf('reader', id),
    env: { PORT: String(port), PATH: `${server.bin}:/usr/bin:/bin:/usr/sbin:/sbin` },
  };
};

const productFile = z.object({ commands: z.object({ start: z.string(), stop: z.string() }) });

export const control = async (
  { folder, env, database }: Pick<TrytonSite, 'folder' | 'env' | 'database'>,
  command: 'start' | 'stop',
): Promise<void> => {
  const { commands } = productFile.parse(parse(await readFile(exampleFile('product.yaml'), 'utf8')));
  await run('bash', ['--norc', '-ec', commands[command]], {
    cwd: folder,
    env: { ...env, DATABASE_URL: database },
  });
};

const secretOf = (id: string): string => id.toUpperCase();

export const secretsOf = ({ id, database, readOnly }: TrytonSite): [name: string, value: string][] => [
  [secretOf(id), database],
  [`${secretOf(id)}_READ`, readOnly],
];

/** All that a registered site adds to use the product file. An agent keeps the site's secrets in its own file. */
export const siteEntry = ({ id, url, folder, env }: TrytonSite, hasAgent: boolean): string => {
  const access = hasAgent
    ? [`target: { kind: agent, id: ${id} }`, `checkAgent: ${id}`]
    : [
        `connection: secret:${secretOf(id)}`,
        `readOnlyConnection: secret:${secretOf(id)}_READ`,
        `target: { kind: script, folder: ${JSON.stringify(folder)}, env: ${JSON.stringify(env)} }`,
      ];
  return [
    `- id: ${id}`,
    `installed: [{ product: tryton, version: ${oldVersion} }]`,
    `url: ${url}`,
    ...access,
  ].join('\n  ');
};
