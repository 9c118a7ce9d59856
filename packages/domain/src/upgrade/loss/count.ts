import { comparedObjects } from '../data/declared-objects.ts';
import { inAddedParts, type TableDifference } from '../data/differences.ts';
import type { DataScope } from '../data/expectation.ts';
import { qualified } from '../data/names.ts';
import { type DatabaseChanges, type Databases, databasesIn } from '../data/reading.ts';
import type { Loss, TableLoss } from './rules.ts';

const tableLoss = (
  database: string | undefined,
  { name, before, now, written, counts }: TableDifference,
): TableLoss => {
  const loss = { name: qualified(database, name), before, now, ...(written !== undefined && { written }) };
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
