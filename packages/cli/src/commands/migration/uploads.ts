import { randomUUID } from 'node:crypto';
import { openAsBlob } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { causeOf, usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { lines } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import type { MigrationUpload } from '@perennial/client/client';
import { sendInParts } from '@perennial/domain/delivery/migration/upload/parts';

const filesTable = (files: MigrationUpload[]): string =>
  table(
    files.map(({ upload, name, bytes, sha256 }) => ({
      source: `upload:${upload}`,
      name,
      bytes,
      hash: sha256?.slice(0, 16) ?? t('migration.uploadIncomplete'),
    })),
  );

/** A folder stands for its visible files, as it does when it is a source itself. */
const filesAt = async (cli: Cli, name: string): Promise<string[]> => {
  const path = resolve(cli.cwd, name);
  try {
    if (!(await stat(path)).isDirectory()) return [path];
    const entries = await readdir(path, { withFileTypes: true });
    return entries
      .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
      .map((entry) => join(path, entry.name));
  } catch (error) {
    throw usage(t('file.unreadable', { name, cause: causeOf(error) }));
  }
};

const send = async ({ intake }: Cli, upload: string, path: string): Promise<MigrationUpload> =>
  sendInParts(basename(path), await openAsBlob(path), async (query, part) => {
    const file = {
      name: query.name,
      bytes: new Uint8Array(await part.arrayBuffer()),
      type: 'application/octet-stream',
    };
    const request = { query: { ...query, upload }, file, idempotencyKey: randomUUID() };
    return (await intake.post('/v1/migration-uploads', request)).body;
  });

type Uploaded = { items: MigrationUpload[]; kind: 'files' | 'bacpac' };

export const uploadFiles = async (cli: Cli, upload: string, given: string[]): Promise<Uploaded> => {
  const paths = (await Promise.all(given.map((name) => filesAt(cli, name)))).flat();
  const names = paths.map((path) => basename(path));
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw usage(t('migration.uploadTwice', { name: twice }));
  if (paths.length === 0) throw usage(t('migration.noFiles'));
  const items: MigrationUpload[] = [];
  for (const path of paths) items.push(await send(cli, upload, path));
  return { items, kind: names.some((name) => /\.bacpac$/i.test(name)) ? 'bacpac' : 'files' };
};

export const addUploads: AddCommands = (migrate, cli) => {
  const { intake } = cli;

  migrate
    .command('upload')
    .argument('<name>')
    .argument('<files...>')
    .action(async (upload, given) => {
      const { items, kind } = await uploadFiles(cli, upload, given);
      cli.printResult({ items }, () => lines(filesTable(items), t('migration.uploaded', { kind, upload })));
    });

  migrate.command('uploads').action(() => cli.printPage(intake.get('/v1/migration-uploads'), filesTable));

  migrate
    .command('remove-upload')
    .argument('<name>')
    .requiredOption('--reason <text>')
    .action((id, body) =>
      cli.print(intake.post('/v1/migration-uploads/{id}/remove', { id, body }), ({ items }) =>
        filesTable(items),
      ),
    );
};
