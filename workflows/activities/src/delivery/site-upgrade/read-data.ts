import { reasonOf } from '@perennial/connectors/errors';
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import { qualified } from '@perennial/domain/delivery/upgrade/data/names';
import {
  type Databases,
  type DataReading,
  databasesIn,
} from '@perennial/domain/delivery/upgrade/data/reading';
import type { TableChecksums } from '@perennial/domain/delivery/upgrade/data/schema';
import {
  hasPrograms,
  removedNames,
  withStaleNames,
} from '@perennial/domain/delivery/upgrade/data/stale-names';
import { CodedError } from '@perennial/messages/coded-error';
import { type Message, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import { type Options, readRows, readSchema } from './read-database.ts';

const note = (reading: DataReading, kind: 'failures' | 'gaps', text: Message): void => {
  reading[kind].push(text.message);
  reading.messages?.push(text);
};

const detailOf = ({ signal }: OpenSite, error: unknown, database?: string): { detail: string } => {
  signal.throwIfAborted();
  return { detail: database ? `${database}: ${reasonOf(error)}` : reasonOf(error) };
};

const add = (all: Databases, database: string | undefined, read: TableChecksums): void => {
  if (database === undefined) all.tables = read;
  else all.others = [...(all.others ?? []), [database, read]];
};

const addDatabase = async (
  site: OpenSite,
  options: Options,
  reading: DataReading,
  database?: string,
): Promise<void> => {
  const { engine, folders = [] } = site.plan.data ?? {};
  const known = databasesIn(options.earlier?.reading).get(database);
  try {
    const read = await readRows(site, database, known, options);
    if (!read) {
      if (engine || folders.length === 0)
        note(reading, engine ? 'failures' : 'gaps', msg('data.noConnection'));
      return;
    }
    add(reading, database, read);
    for (const { name, reason: detail } of read.unreadable)
      note(reading, 'failures', msg('data.unreadable', { table: qualified(database, name), detail }));
    if (read.method !== 2) return;
    read.schema = await readSchema(site, database).catch((error: unknown) => {
      const text = msg('comparison.schemaFailed', detailOf(site, error, database));
      // A site whose schema has never been readable is not blocked for that.
      if (known?.schema) note(reading, 'failures', text);
      else reading.limits?.push(text);
      return undefined;
    });
    if (!options.checksPrograms || !known?.schema || !read.schema || !hasPrograms(read.schema)) return;
    const removed = removedNames(known.schema, read.schema);
    if (removed.length > 0)
      read.schema = withStaleNames(read.schema, await readSchema(site, database, removed));
  } catch (error) {
    note(reading, 'failures', msg('data.tablesFailed', detailOf(site, error, database)));
  }
};

const addFiles = async (site: OpenSite, options: Options, reading: DataReading): Promise<void> => {
  const { plan, record, coverage } = site;
  const { saveAs, earlier, declaredFiles: declared = [] } = options;
  const scope = earlier?.reading?.files
    ? earlier.reading.fileScope
    : { files: coverage.files, excludedLinks: coverage.excludedLinks, coveredLinks: coverage.links };
  if (!site.hasShell) note(reading, 'gaps', msg('manual.filesUnknown'));
  else if (!plan.data) note(reading, 'gaps', msg('data.noFolders'));
  if (!plan.data?.folders?.length && !scope?.files?.length) return;
  try {
    const { files } = await callTool(site, {
      tool: 'files',
      ...scope,
      saveAs: saveAs && `${record.upgrade}.${saveAs}`,
      compareWith: earlier?.reading?.files && `${record.upgrade}.${earlier.name}`,
      declared,
      separatesKept: options.separatesKept,
      timeoutMs: site.leftMs(),
    });
    if (!files) throw new CodedError(msg('site.agentUnexpected'));
    reading.files = files;
    if (files.configuration) reading.fileScope = scope;
  } catch (error) {
    note(reading, 'failures', msg('data.filesFailed', detailOf(site, error)));
  }
};

/** Reads every covered database and file. What cannot be read is named in the result. */
export const readData = async (open: OpenSite, options: Options): Promise<DataReading> => {
  const reading: DataReading = { at: Date.now(), failures: [], gaps: [], messages: [], limits: [] };
  // A version 1 plan did not ask for the comparison, so its own checks keep half of the time.
  const endsAt = reading.at + open.leftMs() / (open.plan.version === 1 ? 2 : 1);
  const site = { ...open, leftMs: () => Math.max(1, Math.floor(endsAt - Date.now())) };
  await addDatabase(site, options, reading);
  // An older agent would ignore the name, and read the site's own database again.
  if ((reading.tables ?? options.earlier?.reading?.tables)?.method === 2)
    for (const database of site.coverage.databases.slice(1))
      await addDatabase(site, options, reading, database);
  await addFiles(site, options, reading);
  return reading;
};

/** Adds the schema of a scratch copy's live site to the copy's reading. */
export const readProduction = async (site: OpenSite, reading: DataReading): Promise<void> => {
  if (!site.production) return;
  reading.production = {};
  for (const [database, { method }] of databasesIn(reading)) {
    if (method !== 2) continue;
    try {
      const schema = await readSchema({ ...site, probed: site.production }, database);
      add(reading.production, database, { tables: [], unreadable: [], schema });
    } catch (error) {
      reading.limits?.push(msg('comparison.productionUnknown', detailOf(site, error, database)));
    }
  }
};
