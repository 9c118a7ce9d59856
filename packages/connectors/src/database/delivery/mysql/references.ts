/** Finds rows that refer to delivered ones. */

import { explained } from '@perennial/domain/delivery/migration/message';
import { ident, literal, qualified } from '../../mysql/identifier.ts';
import { kindOf } from '../../mysql/kinds.ts';
import { findReferences, referenceName, type TableShape } from '../../reload/find-references.ts';
import type { Problem, Reference } from '../port.ts';
import { readTables, type Table } from './describe.ts';
import { type Delivery, deliveries, listedRows } from './ledger.ts';
import { countDelivered } from './read-back.ts';
import { exactly } from './rows.ts';
import type { Session } from './session.ts';
import { rowNumberKey } from './temporary-copy.ts';

/** `database`: the child's, if it is another one. */
type Link = Reference & { database?: string };

const fromOtherDatabases = async ({ query, database }: Session): Promise<Link[]> => {
  const rows = await query(
    `SELECT TABLE_SCHEMA, TABLE_NAME, CONSTRAINT_NAME, REFERENCED_TABLE_NAME, COLUMN_NAME, REFERENCED_COLUMN_NAME
     FROM information_schema.KEY_COLUMN_USAGE WHERE REFERENCED_TABLE_SCHEMA = ${literal(database)} AND TABLE_SCHEMA <> REFERENCED_TABLE_SCHEMA`,
  );
  return [...Map.groupBy(rows, (row) => row.slice(0, 3).join('\0')).values()].map((key) => ({
    database: key[0]?.[0] ?? '',
    child: key[0]?.[1] ?? '',
    table: key[0]?.[3] ?? '',
    columns: key.map((row) => row[4] ?? ''),
    references: key.map((row) => row[5] ?? ''),
  }));
};

const nameOf = ({ database, ...link }: Link): string =>
  `${database ? `${database}.` : ''}${referenceName(link)}`;

const shapeOf = (table: Table): TableShape => ({
  ...table,
  columns: table.catalog.map((column) => ({
    name: column.name,
    kind: kindOf(column),
    isCounter: column.extra.includes('auto_increment'),
  })),
});

export const referenceFinder = (tables: readonly Table[], mapped: readonly Reference[]) => {
  const find = findReferences(tables.map(shapeOf), mapped);
  return (parent: Table): Reference[] => find(shapeOf(parent));
};

/** Compares in the parent's collation, which an undeclared reference need not share. */
const hasParent = ({ columns, references }: Reference, parent: Table, within = parent.name): string => {
  const equal = references.map((name, i) => {
    const { charset, collation } = parent.catalog.find((column) => column.name === name) ?? {};
    const value = `t.${ident(columns[i] ?? '')}`;
    return `p.${ident(name)} = ${charset ? `CONVERT(${value} USING ${charset}) COLLATE ${collation}` : value}`;
  });
  return `EXISTS (SELECT 1 FROM ${ident(within)} p WHERE ${equal.join(' AND ')})`;
};

const isDangling = (reference: Reference, parent: Table): string =>
  `${reference.columns.map((name) => `t.${ident(name)} IS NOT NULL`).join(' AND ')} AND NOT ${hasParent(reference, parent)}`;

/** Counts the child's rows that meet a condition: those of these deliveries, and the others. */
const countRows = async (
  session: Session,
  { database, child }: Link,
  condition: string,
  of: readonly Delivery[] = [],
) => {
  const all = await session.number(
    `SELECT COUNT(*) FROM ${qualified(database ?? session.database, child)} t WHERE ${condition}`,
  );
  const own =
    all === 0 || database
      ? 0
      : await countDelivered(
          session,
          of.filter(({ table }) => table === child),
          condition,
        );
  return { own, others: all - own };
};

export const countDangling = async (
  session: Session,
  parent: Table,
  references: readonly Reference[],
): Promise<Record<string, number>> => {
  const counts: Record<string, number> = {};
  for (const reference of references) {
    const { others } = await countRows(session, reference, isDangling(reference, parent));
    if (others > 0) counts[nameOf(reference)] = others;
  }
  return counts;
};

/** Delivered rows that violate a declared foreign key. */
export const orphans = async (
  session: Session,
  tables: readonly Table[],
  of: readonly Delivery[],
): Promise<Problem[]> => {
  const problems: Problem[] = [];
  for (const { name: child, foreignKeys } of tables.filter(({ name }) =>
    of.some(({ table }) => table === name),
  ))
    for (const key of foreignKeys) {
      const [reference, parent] = [{ ...key, child }, tables.find(({ name }) => name === key.table)];
      const rows = parent ? (await countRows(session, reference, isDangling(reference, parent), of)).own : 0;
      if (rows > 0)
        problems.push({
          table: child,
          kind: 'orphans',
          text: explained('deliver.orphans', { column: nameOf(reference), parent: key.table, rows }),
        });
    }
  return problems;
};

const referred = 'perennial_referred';

const collectReferred = async (
  session: Session,
  { table, references }: Reference,
  of: readonly Delivery[],
): Promise<void> => {
  const columns = references.map(ident).join(', ');
  const rows = `SELECT ${columns} FROM ${ident(table)} t WHERE`;
  await session.query(`DROP TEMPORARY TABLE IF EXISTS ${referred}`);
  await session.query(`CREATE TEMPORARY TABLE ${referred} (${rowNumberKey}, KEY (${columns})) ${rows} FALSE`);
  for (const delivery of of)
    for await (const listed of listedRows(session, delivery))
      for (const where of exactly(delivery, [...listed.keys()]))
        await session.query(`INSERT INTO ${referred} (${columns}) ${rows} ${where}`);
};

/** Other rows that would lose their parent if these deliveries were removed. */
export const referrers = async (session: Session, of: readonly Delivery[]): Promise<Problem[]> => {
  if (of.length === 0) return [];
  const { tables } = await readTables(session);
  const referencesTo = referenceFinder(
    tables,
    (await deliveries(session)).flatMap(({ references }) => references),
  );
  const foreign = await fromOtherDatabases(session);
  const problems: Problem[] = [];
  for (const parent of tables) {
    const own = of.filter(({ table }) => table === parent.name);
    if (own.length === 0) continue;
    let collected: string | undefined;
    for (const link of [...referencesTo(parent), ...foreign.filter(({ table }) => table === parent.name)]) {
      if (collected !== link.references.join()) await collectReferred(session, link, own);
      collected = link.references.join();
      const { others: rows } = await countRows(session, link, hasParent(link, parent, referred), of);
      if (rows === 0) continue;
      // An installer's row may have held one of these ids before it was delivered.
      const { others: dangling } = await countRows(session, link, isDangling(link, parent), of);
      if (rows + dangling <= (own[0]?.dangling[nameOf(link)] ?? 0)) continue;
      const text = explained('deliver.referred', { column: nameOf(link), table: parent.name, rows });
      problems.push({ table: parent.name, kind: 'referred', text });
    }
  }
  return problems;
};
