/** Proposes how a target column gets its value, once the user has only named the source column. */

import type { DatabaseColumn, DatabaseTable } from '@perennial/client/client';
import { meaningOf, singular, wordsOf } from '@perennial/domain/delivery/migration/draft/meaning';
import { columnPrefix, matchNames } from '@perennial/domain/delivery/migration/draft/names';
import { unitConversion } from '@perennial/domain/delivery/migration/draft/sheets';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { isAmountName, isNumeric } from '@perennial/domain/delivery/migration/reconciliation/amount-names';
import { type ColumnRow, columnsRead } from './columns.ts';

/** `others`: the plan's entries apart from the one that is being mapped. */
export type Surroundings = {
  from: DatabaseTable;
  to: DatabaseTable;
  targets: readonly DatabaseTable[];
  others: readonly TablePlan[];
};

const idKinds: readonly DatabaseColumn['kind'][] = ['integer', 'uuid'];

const namesOf = ({ columns }: DatabaseTable): string[] => columns.map(({ name }) => name);

const withoutUnit = (name: string): string => name.replace(/\s*[(（][万千]?[元天][)）]$/, '');

const isCode = (name: string): boolean => meaningOf(name)?.endsWith('number') === true;

const isIdName = (name: string): boolean => wordsOf(name).at(-1) === 'id';

/** By a foreign key, or else by name: `category_id` of `erp_item` is `erp_item_category`, or `erp_category`. */
const referencedTable = ({ to, targets }: Surroundings, column: string): DatabaseTable | undefined => {
  const declared = to.foreignKeys.find(({ columns }) => columns.join() === column)?.table;
  if (declared || !isIdName(column)) return targets.find(({ name }) => name === declared);
  const stem = singular(wordsOf(column).slice(0, -1).join('_'));
  const alike = targets
    .filter(({ name }) => `_${singular(wordsOf(name).join('_'))}`.endsWith(`_${stem}`))
    .toSorted((a, b) => a.name.length - b.name.length);
  return alike.find(({ name }) => name.startsWith(`${to.name}_`)) ?? alike[0];
};

const oldKeyOf = ({ columns }: TablePlan): string[] =>
  columnsRead(columns.find(({ value }) => 'newId' in value)?.value);

const linkTo = (parent: TablePlan, sheet: DatabaseTable, picked: string): Omit<ColumnRow, 'to'> => {
  const key = oldKeyOf(parent);
  const isShared = key.includes(picked) && key.every((name) => namesOf(sheet).includes(name));
  const [from, ...moreFrom] = isShared ? key : [picked];
  return { how: 'idOf', table: parent.name, from, moreFrom };
};

const lookUpIn = ({ name, columns, primaryKey }: DatabaseTable, from: string): Omit<ColumnRow, 'to'> => {
  const texts = columns.filter(({ kind }) => kind === 'text').map((column) => column.name);
  const wanted = isCode(from) ? 'number' : 'name';
  const by = texts.find((text) => meaningOf(text, name)?.endsWith(wanted)) ?? texts[0];
  return {
    how: 'targetLookup',
    from,
    lookupTable: name,
    lookupBy: by ? [by] : [],
    lookupValue: primaryKey[0],
  };
};

const ownValue = (around: Surroundings, column: DatabaseColumn, from: string): Omit<ColumnRow, 'to'> => {
  const { from: sheet, to, others } = around;
  const isText = sheet.columns.some(({ name, kind }) => name === from && kind === 'text');
  if (!isText || !idKinds.includes(column.kind)) return { how: 'from', from };
  if (to.primaryKey.join() === column.name) return { how: 'newId', from };
  const table = referencedTable(around, column.name);
  const written = others.find((entry) => entry.to === table?.name);
  if (written) return linkTo(written, sheet, from);
  if (table?.existingKeys) return lookUpIn(table, from);
  // A document's lines often name their header in a way that no table does, such as `header_id`.
  const header = others.find(
    (entry) => entry.from === sheet.name && oldKeyOf(entry)[0] === from && entry.mergeOn,
  );
  if (header && isIdName(column.name)) return linkTo(header, sheet, from);
  return table ? { how: 'idOf', from } : { how: 'from', from };
};

/** `table` is the mapped one, or another of the source, in which the value is then looked up. */
export const inferRow = (
  around: Surroundings,
  column: DatabaseColumn,
  table: DatabaseTable,
  picked: string,
): ColumnRow => {
  const conversion = unitConversion(picked, column, table.sheet?.units);
  if (table.name === around.from.name)
    return {
      to: column.name,
      ...(conversion ? { how: 'from', from: picked, ...conversion } : ownValue(around, column, picked)),
    };
  const shared = namesOf(around.from).filter((name) => name !== picked && namesOf(table).includes(name));
  const key = shared.find(isCode) ?? shared[0];
  const isSummed = isNumeric(column) && isAmountName(picked);
  return {
    to: column.name,
    how: 'lookup',
    from: key,
    lookupTable: table.name,
    lookupBy: key ? [key] : [],
    lookupValue: picked,
    isSummed,
    orNull: isSummed,
    ...conversion,
  };
};

/**
 * Pairs a sheet's headings with the columns whose comments or names clearly mean the same. The sheet's own code makes the
 * ids, so that its rows keep them in a reload and the reconciliation can list them.
 */
export const suggestedRows = (around: Surroundings): ColumnRow[] => {
  const { from, to } = around;
  const side = (names: string[], own: string) => ({ names, own, prefix: columnPrefix(names, own) });
  const columns = to.columns.filter(({ generated }) => !generated);
  const picks = new Map<DatabaseColumn, string>();
  const pairBy = (labelOf: (column: DatabaseColumn) => string | undefined): void => {
    const open = columns.filter((column) => !picks.has(column));
    const free = namesOf(from).filter((name) => ![...picks.values()].includes(name));
    const labels = open.flatMap((column) => labelOf(column) ?? []);
    const { pairs } = matchNames(side(free.map(withoutUnit), from.name), side(labels, to.name));
    for (const column of open) {
      const picked = free.find((name) => withoutUnit(name) === pairs.get(labelOf(column) ?? ''));
      if (picked) picks.set(column, picked);
    }
  };
  pairBy(({ comment }) => comment);
  // `unit` goes before `unit_id`.
  pairBy(({ name }) => (isIdName(name) ? undefined : name));
  pairBy(({ name }) => name);
  const id = columns.find(({ name, kind }) => to.primaryKey.join() === name && idKinds.includes(kind));
  const code = namesOf(from).find((name) => meaningOf(name, from.name) === 'number');
  if (id && code && !picks.has(id)) picks.set(id, code);
  return columns.flatMap((column) => {
    const picked = picks.get(column);
    return picked ? inferRow(around, column, from, picked) : [];
  });
};
