import { comparedObjects } from '../data/declared-objects.ts';
import { inAddedParts, type TableDifference } from '../data/differences.ts';
import type { DataScope } from '../data/expectation.ts';
import { qualified } from '../data/names.ts';
import { type DatabaseChanges, type Databases, databasesIn } from '../data/reading.ts';
import type { WriterHold } from '../writer-hold/rules.ts';
import type { Loss, ObjectChange, TableLoss } from './rules.ts';

const tableLoss = (
  database: string | undefined,
  { name, before, now, written, counts, filled }: TableDifference,
): TableLoss => {
  const loss = {
    name: qualified(database, name),
    before,
    now,
    ...(written !== undefined && { written }),
    ...(filled && { filled }),
  };
  if (!counts) return loss;
  const { columns: _, ...rows } = counts;
  return { ...loss, counts: rows };
};

const addedOnly = ({ database, tables }: DatabaseChanges, original: Databases): TableLoss[] => {
  const known = databasesIn(original).get(database);
  return (known ? inAddedParts(tables, known) : tables).map((one) => ({
    ...tableLoss(database, one),
    ...(one.kind === 'columns' && { columns: one.columns }),
  }));
};

/** The event states and PostgreSQL database grants that a restore reverts, because no hold carries them over. */
export const revertedAccess = (
  databases: readonly DatabaseChanges[],
  scope: DataScope,
  holds: readonly WriterHold[] = [],
): ObjectChange[] => {
  const writers = holds.flatMap((one) => one.writers).filter(({ kind }) => kind !== 'command');
  const isCarriedOver = ({ type, name }: ObjectChange): boolean => {
    if (type === 'grant') return writers.length > 0 || scope.data?.engine !== 'postgresql';
    const isUnheld = writers.some(
      (one) => one.kind === 'job' && one.state === 'unheld' && one.name.endsWith(`.${name}`),
    );
    return writers.length > 0 && !isUnheld;
  };
  return databases.flatMap((changes) =>
    comparedObjects(changes, scope)
      .filter((one) => one.isAccess && !isCarriedOver(one))
      .map(({ type, name, change }) => ({ type, name: qualified(changes.database, name), change })),
  );
};

/** What a restore discards, or with `original` what undoing the migration does. */
export const lostParts = (
  databases: readonly DatabaseChanges[],
  scope: DataScope,
  original: Databases | undefined,
): Pick<Loss, 'tables' | 'objects' | 'volatile'> => {
  if (original) return { tables: databases.flatMap((one) => addedOnly(one, original)) };
  const lost = (kind: 'tables' | 'volatile'): TableLoss[] =>
    databases.flatMap((changes) => changes[kind].map((one) => tableLoss(changes.database, one)));
  const objects = databases.flatMap((changes) =>
    comparedObjects(changes, scope)
      // The earlier reading was made while other writers were held.
      .filter(({ isAccess, change }) => !isAccess && change !== 'lowered')
      .filter(({ isImplied, type }) => !isImplied || type === 'column')
      .map(({ type, name, change }) => ({ type, name: qualified(changes.database, name), change })),
  );
  const volatile = lost('volatile');
  return {
    tables: lost('tables'),
    ...(objects.length > 0 && { objects }),
    ...(volatile.length > 0 && { volatile }),
  };
};
