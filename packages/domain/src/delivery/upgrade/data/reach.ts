/** Whether a migration reached the databases that it should, and no others. */
import { type Message, msg, type Text } from '@perennial/messages/message';
import { fileCount } from '../loss/rules.ts';
import { comparedObjects } from './declared-objects.ts';
import type { DataScope, Expectation } from './expectation.ts';
import {
  type DatabaseChanges,
  type Databases,
  type DataChanges,
  type DataReading,
  databaseChanges,
  databasesIn,
} from './reading.ts';
import type { TableChecksums } from './schema.ts';
import { objectLines } from './text.ts';

/** Other customers sign a rehearsal's `warnings`, so only `details` may name a database. */
export type Findings = { faults: Text[]; warnings: Message[]; details?: Text[] };

const isUntouched = ({ tables, objects = [] }: DatabaseChanges): boolean =>
  tables.length + objects.length === 0;

/** Each column as `table.column`. Not every reading has the volatile tables. */
const columnsOf = (database: TableChecksums | undefined): string[] =>
  (database?.tables ?? [])
    .filter(({ isVolatile }) => !isVolatile)
    .flatMap(({ name, columns }) => columns.map(([column]) => `${name}.${column}`));

/**
 * Whether an untouched database is an account set that lacks a column which the migration added to the site's own.
 * An account set has most of that database's columns, but not always its custom tables.
 */
const isLeftBehind = (name: string, earlier: Databases | undefined, now: Databases): boolean => {
  const own = new Set(columnsOf(databasesIn(now).get(name)));
  const before = new Set(columnsOf(earlier?.tables));
  const isAccountSet = 2 * [...before].filter((column) => own.has(column)).length > before.size;
  return isAccountSet && columnsOf(now.tables).some((column) => !before.has(column) && !own.has(column));
};

export const migrationFindings = (
  {
    earlier,
    now,
    changes: { databases, files, failures },
  }: { earlier: Databases | undefined; now: Databases; changes: DataChanges },
  { migration, coverage }: Expectation,
): Findings => {
  const none = { faults: [], warnings: [] };
  const names = databases.filter(isUntouched).map(({ database }) => database ?? coverage.databases[0] ?? '');
  if (names.length === 0 || failures.length > 0) return none;
  const behind = names.filter((name) => isLeftBehind(name, earlier, now));
  if (behind.length > 0) return { ...none, faults: [msg('comparison.leftBehind', { names: behind })] };
  if (names.length < databases.length) {
    const warning = msg('comparison.untouched', {
      changed: databases.length - names.length,
      untouched: names.length,
    });
    return { ...none, warnings: [warning], details: [msg('comparison.untouchedNames', { names })] };
  }
  if (!migration) return none;
  const changedFolders = files && fileCount(files) + files.declared > (files.configuration?.length ?? 0);
  const isCertain = migration === 'declared' && !changedFolders && databases.every(({ objects }) => objects);
  return { ...none, [isCertain ? 'faults' : 'warnings']: [msg('comparison.copyUnchanged')] };
};

/** Users work in production meanwhile, so its rows and counters say nothing. */
export const productionChanges = (earlier: DataReading, now: DataReading, scope: DataScope): Text[] => {
  const lines = databaseChanges(earlier.production ?? {}, now.production ?? {}).flatMap((changes) =>
    objectLines(
      changes.database,
      comparedObjects(changes, scope).filter(({ change, isAccess }) => change !== 'lowered' && !isAccess),
    ),
  );
  return lines.length > 0 ? [msg('comparison.productionChanged'), ...lines] : [];
};
