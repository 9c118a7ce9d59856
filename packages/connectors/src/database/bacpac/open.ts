/** Every step of a run opens its source, so a file's model and row counts are cached until the file changes. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { msg } from '@perennial/messages/message';
import { setupFault } from '../source-error.ts';
import { unreadable } from './archive.ts';
import { type Model, readModel, type Table } from './model.ts';
import { tableRows } from './rows.ts';

export type Bacpac = Model & {
  /** Reads every table once. Rejects unless their rows add up to the file's own total. */
  counts: () => Promise<ReadonlyMap<string, number>>;
};

const maxCached = 2;
const cache = new Map<string, Promise<Bacpac>>();

const isCountable = ({ columns, parts }: Table): boolean =>
  parts.length === 0 || columns.every(({ stored }) => stored);

export const hasCheckableTotal = ({ rowTotal, tables }: Model): boolean =>
  rowTotal !== undefined && tables.every(isCountable);

const countRows = async (model: Model): Promise<Map<string, number>> => {
  const counts = new Map<string, number>();
  for (const table of model.tables.filter(isCountable))
    counts.set(table.name, Number(await tableRows(table).count()));
  const found = [...counts.values()].reduce((sum, rows) => sum + rows, 0);
  if (hasCheckableTotal(model) && found !== model.rowTotal)
    throw setupFault(msg('bacpac.rowTotal', { found, stated: model.rowTotal ?? 0 }));
  return counts;
};

/** `given` is the file, or a folder with exactly one, as an upload is. Links in a folder are not followed. */
export const locate = async (given: string) => {
  const found = await stat(given);
  if (found.isFile()) return { path: given, file: found };
  const entries = await readdir(given, { withFileTypes: true });
  const [only, another] = entries.filter((entry) => entry.isFile() && /\.bacpac$/i.test(entry.name));
  if (!only || another) throw setupFault(msg('bacpac.notFile'));
  const path = join(given, only.name);
  return { path, file: await stat(path) };
};

export const openBacpac = async (given: string): Promise<Bacpac> => {
  const { path, file } = await locate(given).catch((error: unknown) => Promise.reject(unreadable(error)));
  const key = [path, file.ino, file.size, file.ctimeMs].join();
  const fail = (error: unknown): never => {
    cache.delete(key);
    throw unreadable(error);
  };
  const withCounts = (model: Model): Bacpac => {
    let counting: Promise<Map<string, number>> | undefined;
    const counts = () => {
      counting ??= countRows(model).catch(fail);
      return counting;
    };
    return { ...model, counts };
  };
  const opened = cache.get(key) ?? readModel(path).then(withCounts, fail);
  cache.set(key, opened);
  for (const old of [...cache.keys()].slice(0, -maxCached)) cache.delete(old);
  return opened;
};
