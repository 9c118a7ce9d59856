/** Finds rows that refer to delivered ones. Most ERPs on MySQL declare no foreign keys, so columns are also matched by name. */
import { explained } from '@perennial/domain/migration/message';
import { ident, literal, qualified } from '../../mysql/identifier.ts';
import { type CatalogColumn, kindOf } from '../../mysql/kinds.ts';
import type { Problem, Reference } from '../port.ts';
import { readTables, type Table } from './describe.ts';
import { type Delivery, deliveries, listedRows } from './ledger.ts';
import { countDelivered } from './read-back.ts';
import { exactly } from './rows.ts';
import type { Session } from './session.ts';

/** `database`: the child's, if it is another one. */
type Link = Reference & { database?: string };

const wordsOf = (name: string): string[] =>
  name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toLowerCase()
    .split(/[_ ]+/);

/** For `jsh_material.id`: material, material_id, fk_material, and so on, without separators. */
const namesFor = (parent: Table, column: string): Set<string> => {
  const words = wordsOf(parent.name);
  const stems = words
    .map((_, i) => words.slice(i).join(''))
    .flatMap((stem) => [stem, stem.replace(/ies$/, 'y').replace(/s$/, '')]);
  const own = wordsOf(column).join('');
  const endings = parent.key.includes(column) ? ['', 'id', 'code', 'no', own] : [own];
  const names = stems.flatMap((stem) => endings.map((ending) => stem + ending));
  return new Set([...names, ...(stems.some((stem) => own.startsWith(stem)) ? [own] : [])]);
};

const byName = (parent: Table, columns: readonly (CatalogColumn & { words: string[] })[]): Reference[] =>
  [parent.key, ...parent.uniques].flatMap((references) => {
    const key = parent.catalog.find(({ name }) => name === references[0]);
    if (!key || references.length > 1) return [];
    const names = namesFor(parent, key.name);
    return columns
      .filter((column) => {
        const { table, name, words } = column;
        if (kindOf(column) !== kindOf(key) || column.extra.includes('auto_increment')) return false;
        if (table === parent.name)
          return (
            references === parent.key && name !== key.name && (words.includes('parent') || name === 'pid')
          );
        // default_material_id is a reference, but is_material is not.
        const mayHavePrefix = words[0] === 'fk' || words.at(-1) === 'id';
        return words.some((_, i) => (i === 0 || mayHavePrefix) && names.has(words.slice(i).join('')));
      })
      .map(({ table, name }) => ({ child: table, columns: [name], table: parent.name, references }));
  });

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

const nameOf = ({ database, child, columns }: Link): string =>
  `${database ? `${database}.` : ''}${child}.${columns.join('/')}`;

/** Returns a function that lists what may refer to a table. `mapped`: references that plans have shown. */
export const referenceFinder = (tables: readonly Table[], mapped: readonly Reference[]) => {
  const declared = tables.flatMap(({ name, foreignKeys }) =>
    foreignKeys.map((key) => ({ ...key, child: name })),
  );
  const columns = tables.flatMap(({ catalog }) =>
    catalog.map((column) => ({ ...column, words: wordsOf(column.name) })),
  );
  const existing = new Set(columns.map(({ table, name }) => `${table}.${name}`));
  const known = [...declared, ...mapped.filter((one) => existing.has(nameOf(one)))];
  const taken = new Set(known.map(nameOf));
  return (parent: Table): Reference[] => {
    const all = [
      ...byName(parent, columns).filter((one) => !taken.has(nameOf(one))),
      ...known.filter(({ table }) => table === parent.name),
    ];
    return [...new Map(all.map((one) => [nameOf(one), one])).values()];
  };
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
  await session.query(`CREATE TEMPORARY TABLE ${referred} (KEY (${columns})) ${rows} FALSE`);
  for (const delivery of of)
    for await (const listed of listedRows(session, delivery))
      for (const where of exactly(delivery, [...listed.keys()]))
        await session.query(`INSERT INTO ${referred} ${rows} ${where}`);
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
