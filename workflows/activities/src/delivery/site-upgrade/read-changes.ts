/** Reads a site's data again, and counts the rows of the tables that differ. */
import { isDeepStrictEqual } from 'node:util';
import { reasonOf } from '@perennial/connectors/errors';
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { TableDifference } from '@perennial/domain/delivery/upgrade/data/differences';
import {
  changesBetween,
  type DatabaseChanges,
  type DataChanges,
  type DataReading,
  databasesIn,
} from '@perennial/domain/delivery/upgrade/data/reading';
import type { TableChecksum } from '@perennial/domain/delivery/upgrade/data/schema';
import { msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import { readData } from './read-data.ts';
import { listingName, type Options } from './read-database.ts';

const listedIn = (
  reading: DataReading | undefined,
  database: string | undefined,
): Map<string, TableChecksum> => {
  const { tables = [], listingError } = databasesIn(reading).get(database) ?? {};
  return new Map(
    listingError ? [] : tables.filter(({ listed }) => listed).map((table) => [table.name, table]),
  );
};

type Countable = {
  difference: TableDifference;
  isGrouped: boolean;
  common: { name: string; at: [number, number] }[];
};

/** Rows can be matched only if both listings were made in the same way. */
const countable = (difference: TableDifference, old?: TableChecksum, now?: TableChecksum): Countable[] => {
  if (difference.counts || !old || old.listed !== now?.listed || !now || !isDeepStrictEqual(old.key, now.key))
    return [];
  const common = old.columns.flatMap(([name], i): Countable['common'] => {
    const at = now.columns.findIndex(([other]) => other === name);
    return at === -1 ? [] : [{ name, at: [i, at] }];
  });
  return [{ difference, isGrouped: now.listed === 'groups', common }];
};

const addCounts = async (
  site: OpenSite,
  { earlier, saveAs }: Options,
  now: DataReading,
  { database, tables, volatile }: DatabaseChanges,
): Promise<void> => {
  const [old, current] = [listedIn(earlier?.reading, database), listedIn(now, database)];
  const wanted = [...tables, ...volatile].flatMap((one) =>
    countable(one, old.get(one.name), current.get(one.name)),
  );
  if (wanted.length === 0) return;
  const { rows = [] } = await callTool(site, {
    tool: 'rows',
    database,
    earlier: listingName(site, earlier?.name),
    later: listingName(site, saveAs),
    tables: wanted.map(({ difference, common }) => ({
      name: difference.name,
      columns: common.map(({ at }) => at),
    })),
    timeoutMs: site.leftMs(),
  });
  for (const [i, { difference, isGrouped, common }] of wanted.entries()) {
    const counts = rows[i];
    // A listing that does not add up to the row counts is damaged.
    if (!counts || counts.added - counts.deleted !== difference.now - difference.before) continue;
    const columns = counts.columns.flatMap((at) => common[at]?.name ?? []);
    if (difference.kind === 'rows' && counts.added + counts.changed + counts.deleted === 0) continue;
    difference.counts = { ...counts, columns, ...(isGrouped && { atLeast: true }) };
  }
};

export const readChanges = async (
  site: OpenSite,
  options: Options,
): Promise<{ now: DataReading; changes: DataChanges }> => {
  const now = await readData(site, options);
  const changes = changesBetween(options.earlier?.reading, now);
  for (const database of changes.databases)
    await addCounts(site, options, now, database).catch((error: unknown) => {
      site.signal.throwIfAborted();
      now.limits?.push(msg('comparison.listingFailed', { detail: reasonOf(error) }));
    });
  return { now, changes };
};
