/** Whether a migration reached the databases that it should, and no others. */
import { type Message, msg, type Text } from '@perennial/messages/message';
import { fileCount } from '../loss/rules.ts';
import { comparedObjects } from './declared-objects.ts';
import type { DataScope, Expectation } from './expectation.ts';
import { type DatabaseChanges, type DataChanges, type DataReading, databaseChanges } from './reading.ts';
import { objectLines } from './text.ts';

/** Other customers sign a rehearsal's `warnings`, so only `details` may name a database. */
export type Findings = { faults: Text[]; warnings: Message[]; details?: Text[] };

const isUntouched = ({ tables, objects = [] }: DatabaseChanges): boolean =>
  tables.length + objects.length === 0;

export const migrationFindings = (
  { databases, files, failures }: DataChanges,
  { migration, coverage }: Expectation,
): Findings => {
  const none = { faults: [], warnings: [] };
  const names = databases.filter(isUntouched).map(({ database }) => database ?? coverage.databases[0] ?? '');
  if (names.length === 0 || failures.length > 0) return none;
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
