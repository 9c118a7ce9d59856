/** Copies a file's table into the staging database, unless that version of it is there already. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join, parse } from 'node:path';
import type { FileSource } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { english, msg } from '@perennial/messages/message';
import type pg from 'pg';
import { perFileVersion } from '../files/per-version.ts';
import { offsetColumn } from '../files/record-batch.ts';
import { copyIn } from '../load/copy-in.ts';
import type { RowFault, SourcePort } from '../ports.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { ident, placeSql } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { setupFault } from '../source-error.ts';
import { bacpacColumn, fileColumn, type StagedColumn } from './column-types.ts';

export type Files = { port: SourcePort; source: FileSource; path: string };

/** `source` has the tables as SQL sees them. `source_filtered` adds each row's position, which `DISTINCT *` must not see. */
export type StagedSchema = 'source' | 'source_filtered';

const ddl = `
CREATE SCHEMA IF NOT EXISTS source;
CREATE SCHEMA IF NOT EXISTS source_filtered;
CREATE SCHEMA IF NOT EXISTS source_state;
CREATE TABLE IF NOT EXISTS source_state.staged (schema text, name text, version text NOT NULL, PRIMARY KEY (schema, name));
CREATE TABLE IF NOT EXISTS source_state.hint (name text, column_name text, hint text NOT NULL);
CREATE TABLE IF NOT EXISTS source_state.malformed (
  name text, position bigint, raw bytea NOT NULL, fault text NOT NULL, PRIMARY KEY (name, position)
)`;

const { signal } = new AbortController();
const digests = perFileVersion<string>();

const digestOf = (path: string): Promise<string> =>
  digests(path, undefined, async () => {
    const hash = createHash('sha256');
    for await (const piece of createReadStream(path)) hash.update(piece);
    return hash.digest('hex');
  });

const filesOf = async ({ source, path }: Files, table: string): Promise<string[]> => {
  if (!(await stat(path)).isDirectory()) return [path];
  return (await readdir(path, { withFileTypes: true }))
    .filter((entry) => !entry.isDirectory())
    .filter(({ name }) =>
      source.kind === 'bacpac' ? /\.bacpac$/i.test(name) : `${table}.`.startsWith(`${parse(name).name}.`),
    )
    .map(({ name }) => join(path, name))
    .sort();
};

/** By content, since each worker has its own copy of an upload. */
const versionOf = async (files: Files, table: string): Promise<string> =>
  JSON.stringify([files.source, await Promise.all((await filesOf(files, table)).map(digestOf))]);

const isUnstorable = (field: Field): boolean =>
  typeof field === 'string' ? field.includes('\0') : field?.undecodable === true;

type Scanned = { position: string; fields: SourceRow; fault: RowFault | undefined; raw: () => Uint8Array };

async function* scan(
  port: SourcePort,
  table: string,
  columns: readonly StagedColumn[],
): AsyncGenerator<Scanned[]> {
  const names = columns.map(({ name }) => name);
  for await (const batch of port.read({ table, columns: [offsetColumn, ...names], key: [] }, {}, signal)) {
    const rows: Scanned[] = [];
    batch.each(([position, ...fields], i) => {
      const column = names[fields.findIndex(isUnstorable)];
      const fault =
        batch.fault?.(i) ??
        (column ? { rule: 'file.unreadable', ...msg('staging.unreadable', { column }) } : undefined);
      rows.push({ position: String(position), fields, fault, raw: () => batch.raw(i) });
    });
    yield rows;
  }
}

/** The first pass settles the types, and sets aside the rows that SQL cannot be given. */
const survey = async (
  client: pg.Client,
  port: SourcePort,
  table: string,
  columns: readonly StagedColumn[],
): Promise<void> => {
  for (const list of ['malformed', 'hint'])
    await client.query(`DELETE FROM source_state.${list} WHERE name = $1`, [table]);
  let count = 0;
  for await (const rows of scan(port, table, columns))
    for (const { position, fields, fault, raw } of rows) {
      count += 1;
      if (fault)
        await client.query('INSERT INTO source_state.malformed VALUES ($1, $2, $3, $4)', [
          table,
          position,
          Buffer.from(raw()),
          JSON.stringify(fault),
        ]);
      else fields.forEach((field, i) => void (typeof field === 'string' && columns[i]?.see(field, count)));
    }
  for (const { name, strayRow } of columns) {
    const row = strayRow?.();
    if (row === undefined) continue;
    const hint = english('staging.notNumber', { column: `${table}.${name}`, row });
    await client.query('INSERT INTO source_state.hint VALUES ($1, $2, $3)', [table, name, hint]);
  }
};

const storedValue = ({ stored }: StagedColumn, field: Field = null): string | null => {
  if (field === null) return null;
  return typeof field === 'string' ? stored(field) : `\\x${Buffer.from(field.bytes).toString('hex')}`;
};

/** The caller holds the staging lock, in a transaction. */
export const stageTable = async (
  client: pg.Client,
  files: Files,
  schema: StagedSchema,
  info: TableInfo,
): Promise<void> => {
  const table = info.name;
  const version = await versionOf(files, table);
  await client.query(ddl);
  const [staged] = await textRows(
    client,
    'SELECT name, version FROM source_state.staged WHERE schema = $1 AND name::name = $2::text::name',
    [schema, table],
  );
  if (staged && staged[0] !== table) throw setupFault(msg('staging.longName', { table }));
  if (staged?.[1] === version) return;

  const columns = info.columns
    .filter(({ kind }) => kind !== 'other')
    .map(files.source.kind === 'bacpac' ? bacpacColumn : fileColumn);
  await survey(client, files.port, table, columns);
  const relation = placeSql({ schema, table });
  const hasPosition = schema === 'source_filtered';
  const definitions = columns.map(({ name, type }) => `${ident(name)} ${type()}`);
  if (hasPosition) definitions.push(`${ident(offsetColumn)} bigint PRIMARY KEY`);
  await client.query(
    `DROP TABLE IF EXISTS ${relation}; CREATE TABLE ${relation} (${definitions.join(', ')})`,
  );
  const copy = copyIn(client, relation);
  const lineOf = ({ fields, position }: Scanned): string =>
    encodeLine([
      ...columns.map((column, i) => storedValue(column, fields[i])),
      ...(hasPosition ? [position] : []),
    ]);
  for await (const rows of scan(files.port, table, columns))
    await copy.write(
      Buffer.from(
        rows
          .filter(({ fault }) => !fault)
          .map(lineOf)
          .join(''),
      ),
    );
  await copy.end();
  await client.query(`ANALYZE ${relation}`);
  await client.query(
    'INSERT INTO source_state.staged VALUES ($1, $2, $3) ON CONFLICT (schema, name) DO UPDATE SET version = $3',
    [schema, table, version],
  );
};
