/** The definition of a PostgreSQL target for tables of MySQL or MariaDB. */

import {
  type Allocate,
  columnAllocator,
  fitName,
  nameAllocator,
  sqlName,
  sqlNames,
  sqlText,
} from '@perennial/domain/delivery/migration/target/names';
import type {
  ColumnDefinition,
  Note,
  SchemaDefinition,
  TableDefinition,
} from '@perennial/domain/delivery/migration/target/rules';
import { repaired } from '../encoding/codec.ts';
import { type CatalogColumn, kindOf } from '../mysql/kinds.ts';
import type { SequenceOptions } from '../mysql/sequences.ts';
import type { Declare } from './mysql-collation.ts';
import { defaultOf, hasZeroDefault, typeOf, zerofillWidth } from './mysql-column.ts';
import { columnsIn, translate } from './mysql-expression.ts';
import type { MysqlForeignKey, MysqlIndex, MysqlTable } from './mysql-table.ts';
import { padFunction, touchFunction } from './mysql-triggers.ts';

type Draft = { from: MysqlTable; to: TableDefinition };

const columnId = (table: string, column: string): string => `${table}\0${column.toLowerCase()}`;

/** Both sides of a foreign key need types that can be compared. */
const keyUsage = (tables: readonly MysqlTable[]): Record<'keys' | 'counters', Set<string>> => {
  const pairs = tables.flatMap(({ name, foreignKeys }) =>
    foreignKeys.flatMap(({ columns, table, references }) =>
      columns.map((column, i) => [columnId(name, column), columnId(table, references[i] ?? '')] as const),
    ),
  );
  const counters = new Set(
    tables.flatMap(({ name, columns }) =>
      columns
        .filter(({ extra }) => extra.includes('auto_increment'))
        .map((column) => columnId(name, column.name)),
    ),
  );
  for (let size = -1; size !== counters.size;) {
    size = counters.size;
    for (const pair of pairs)
      if (pair.some((id) => counters.has(id))) for (const id of pair) counters.add(id);
  }
  return { keys: new Set(pairs.flat()), counters };
};

const columnIn = ({ to }: Draft, source: string | null): ColumnDefinition | undefined =>
  to.columns.find((column) => column.source.toLowerCase() === source?.toLowerCase());

const namesIn = (draft: Draft, sources: readonly (string | null)[]): string[] =>
  sources.map((source) => columnIn(draft, source)?.name ?? '');

const isPlain = ({ parts }: MysqlIndex): boolean =>
  parts.every(({ column, prefix }) => column !== null && prefix === null);

const indexedSql = (draft: Draft, { method, parts, unique }: MysqlIndex): string | undefined => {
  const columns = parts.map(({ column }) => columnIn(draft, column));
  if (columns.includes(undefined)) return undefined;
  const names = columns.map((column) => sqlName(column?.name ?? ''));
  if (method === 'FULLTEXT')
    return `USING gin (to_tsvector('simple', ${names.map((name) => `coalesce(${name}, '')`).join(" || ' ' || ")}))`;
  if (method === 'SPATIAL') return columns[0]?.type === 'point' ? `USING gist (${names[0]})` : undefined;
  const items = parts.map(({ prefix, descending }, i) => {
    // A prefix is kept where it defines uniqueness, or where the whole value could exceed an index entry.
    const isShort = Number(/^varchar\((\d+)\)$/.exec(columns[i]?.type ?? '')?.[1]) <= 255;
    const item = prefix === null || (isShort && !unique) ? names[i] : `substr(${names[i]}, 1, ${prefix})`;
    return `${item}${descending ? ' DESC' : ''}`;
  });
  return `(${items.join(', ')})`;
};

const addIndexes = (draft: Draft, allocate: Allocate, notes: Note[]): void => {
  const { from, to } = draft;
  for (const index of from.indexes) {
    const object = `${from.name}.${index.name}`;
    const columns = index.parts.map(({ column }) => columnIn(draft, column));
    const identifies = index.unique && columns.every((column) => column?.notNull && !column.generated);
    if (to.key === undefined && identifies && (isPlain(index) || index.name === 'PRIMARY')) {
      const [kind, usual] =
        index.name === 'PRIMARY' ? ['PRIMARY KEY', `${to.name}_pkey`] : ['UNIQUE', `${to.name}_key`];
      const name = allocate(usual);
      const key = `${kind} (${sqlNames(columns.map((column) => column?.name ?? ''))})`;
      to.key = name === `${to.name}_pkey` ? key : `CONSTRAINT ${sqlName(name)} ${key}`;
      continue;
    }
    const indexed = indexedSql(draft, index);
    if (indexed === undefined || index.method === 'FULLTEXT')
      notes.push({ kind: indexed ? 'fullText' : 'omitted', object });
    if (indexed === undefined) continue;
    // Index names are per table in MySQL and per schema in PostgreSQL.
    const name = allocate(`${to.name}_${index.name}`);
    to.indexes.push(`CREATE ${index.unique ? 'UNIQUE ' : ''}INDEX ${sqlName(name)} ON ${to.sql} ${indexed}`);
  }
};

/** PostgreSQL needs a unique key on exactly the referenced columns; InnoDB accepts any index. */
const canReference = (parent: Draft, { references }: MysqlForeignKey): boolean =>
  parent.from.indexes.some(
    (index) =>
      index.unique &&
      isPlain(index) &&
      `${namesIn(
        parent,
        index.parts.map(({ column }) => column),
      ).sort()}` === `${namesIn(parent, references).sort()}`,
  );

const addConstraints = (
  draft: Draft,
  all: ReadonlyMap<string, Draft>,
  notes: Note[],
  declare: Declare,
): void => {
  const { from, to } = draft;
  const allocate = nameAllocator([`${to.name}_pkey`, `${to.name}_key`]);
  for (const key of from.foreignKeys) {
    const parent = all.get(key.table);
    if (parent === undefined || !canReference(parent, key)) {
      notes.push({ kind: 'omitted', object: `${from.name}.${key.name}` });
      continue;
    }
    const [columns, references] = [namesIn(draft, key.columns), namesIn(parent, key.references)];
    if (key.onUpdate === '')
      notes.push({ kind: 'omitted', object: `${from.name}.${key.name} (ON UPDATE, ON DELETE)` });
    // InnoDB makes no difference between RESTRICT and NO ACTION.
    const actions = Object.entries({ UPDATE: key.onUpdate, DELETE: key.onDelete })
      .filter(([, action]) => /^(CASCADE|SET NULL)$/.test(action))
      .map(([event, action]) => ` ON ${event} ${action}`);
    to.foreignKeys.push({
      statement: `ALTER TABLE ${to.sql} ADD CONSTRAINT ${sqlName(allocate(key.name))} FOREIGN KEY (${sqlNames(columns)}) REFERENCES ${parent.to.sql} (${sqlNames(references)})${actions.join('')}`,
      key: { columns, table: parent.to.name, references },
    });
  }
  for (const { name, clause } of from.checks) {
    if (from.isMariadb && /^json_valid\(`[^`]+`\)$/i.test(clause)) continue;
    const check = translate(clause, 'boolean', { from: from.columns, to: to.columns, declare });
    if (check === undefined) notes.push({ kind: 'omitted', object: `${from.name}.${name} (CHECK)` });
    else
      to.checks.push(
        `CONSTRAINT ${sqlName(allocate(name))} CHECK ${check.startsWith('(') ? check : `(${check})`}`,
      );
  }
};

/** A client that stored another encoding in latin1 columns did the same in comments. */
const commentOf = ({ columns }: MysqlTable, comment: string): string =>
  repaired(comment, columns.find(({ encoding }) => encoding)?.encoding);

/** `outliers` are the columns with values that their usual type would refuse. */
export const defineMysql = (
  tables: readonly MysqlTable[],
  outliers: ReadonlySet<CatalogColumn>,
  sequences: readonly string[],
  options?: SequenceOptions,
): SchemaDefinition => {
  const prelude: string[] = [];
  const notes: Note[] = [];
  // Tables, indexes, sequences and types share one namespace.
  const allocate = nameAllocator();
  const drafts = tables.map((from): Draft => {
    // In a plan, a dot separates the schema from the table.
    const name = allocate(from.name.replaceAll('.', '_'));
    if (name !== from.name) notes.push({ kind: 'renamed', object: `${from.name} → ${name}` });
    if (from.isSpecial) notes.push({ kind: 'flattened', object: from.name });
    const to: TableDefinition = {
      source: from.name,
      name,
      sql: sqlName(name),
      comment: commentOf(from, from.comment),
      columns: [],
      checks: [],
      setup: [],
      indexes: [],
      foreignKeys: [],
      atCutover: [],
    };
    return { from, to };
  });
  const { keys, counters } = keyUsage(tables);
  const shared = new Map<string, string>();
  /** Declares an object that several tables use, once. */
  const declare = (wanted: string, statement: (name: string) => string): string => {
    const known = shared.get(wanted);
    const name = known ?? sqlName(allocate(wanted));
    if (known === undefined) prelude.push(statement(name));
    shared.set(wanted, name);
    return name;
  };
  const declareSequence = (name: string): string =>
    declare(name, (one) => `CREATE SEQUENCE ${one}${options?.sequences.get(name) ?? ''}`);
  for (const name of sequences) declareSequence(name);

  const columnOf = (draft: Draft, column: MysqlTable['columns'][number], name: string): ColumnDefinition => {
    const { from, to } = draft;
    const id = columnId(from.name, column.name);
    const object = `${from.name}.${column.name}`;
    const isPrimary = from.indexes.some(
      (index) => index.name === 'PRIMARY' && index.parts.some((part) => part.column === column.name),
    );
    const expressions = [
      ...from.checks.map(({ clause }) => clause),
      ...from.columns.map(({ generation }) => generation),
    ];
    const { type, note, losesZeros } = typeOf(column, {
      hasOutliers: outliers.has(column),
      isKey: keys.has(id) || (isPrimary && column.dataType !== 'enum'),
      isCounter: counters.has(id),
      isOperand: column.generation !== '' || columnsIn(expressions.join(' '), [column]).length > 0,
      enumOf: (labels) => {
        const enumName = sqlName(allocate(`${to.name}_${name}`));
        prelude.push(`CREATE TYPE ${enumName} AS ENUM (${labels.map(sqlText).join(', ')})`);
        return enumName;
      },
    });
    if (note) notes.push({ kind: note, object });
    if (losesZeros) notes.push({ kind: 'zerosLost', object });
    if (note === 'zerosKept') {
      const pad = declare(`zerofill_${name}`, (one) => padFunction(one, sqlName(name)));
      to.atCutover.push(
        `CREATE TRIGGER ${sqlName(fitName(`zerofill_${name}`))} BEFORE INSERT OR UPDATE ON ${to.sql} FOR EACH ROW EXECUTE PROCEDURE ${pad}(${zerofillWidth(column)})`,
      );
    }
    if (name !== column.name) notes.push({ kind: 'renamed', object: `${object} → ${name}` });
    const hasZeros =
      /^(date|timestamp)/.test(kindOf(column)) && (outliers.has(column) || hasZeroDefault(column));
    const becomesNullable = hasZeros && !column.nullable && !isPrimary;
    if (becomesNullable) notes.push({ kind: 'zeroDate', object });
    const definition = {
      source: column.name,
      name,
      type,
      notNull: !column.nullable && !becomesNullable,
      comment: commentOf(from, column.comment),
    };
    if (column.extra.includes('on update')) {
      const touch = declare(`touch_${name}`, (one) => touchFunction(one, sqlName(name)));
      to.atCutover.push(
        `CREATE TRIGGER ${sqlName(fitName(`touch_${name}`))} BEFORE UPDATE ON ${to.sql} FOR EACH ROW EXECUTE PROCEDURE ${touch}()`,
      );
    }
    if (column.extra.includes('auto_increment')) {
      if (kindOf(column) === 'integer')
        return { ...definition, identity: `GENERATED BY DEFAULT AS IDENTITY${options?.identity ?? ''}` };
      notes.push({ kind: 'noDefault', object });
    }
    if (column.default === null || (from.isMariadb && column.default === 'NULL') || hasZeroDefault(column))
      return definition;
    const sequence = /^nextval\((?:`[^`]+`\.)?`([^`]+)`\)$/.exec(column.default)?.[1];
    const value = sequence
      ? `nextval(${sqlText(declareSequence(sequence))})`
      : defaultOf(column, type, declare);
    if (value === undefined) notes.push({ kind: 'noDefault', object });
    return { ...definition, default: value };
  };

  for (const draft of drafts) {
    const { from, to } = draft;
    const allocateColumn = columnAllocator();
    to.columns = from.columns.map((column) => columnOf(draft, column, allocateColumn(column.name)));
    for (const [i, column] of to.columns.entries()) {
      const generation = from.columns[i]?.generation;
      if (!generation) continue;
      // The load writes the key of each row.
      const isPrimary = from.indexes.some(
        ({ name, parts }) => name === 'PRIMARY' && parts.some((part) => part.column === column.source),
      );
      column.generated = isPrimary
        ? undefined
        : translate(generation, column.type, {
            from: from.columns,
            to: to.columns,
            declare,
            owner: from.columns[i],
          });
      // The application never writes this column.
      if (column.generated === undefined && !isPrimary) column.notNull = false;
      if (column.generated === undefined)
        notes.push({ kind: 'plainColumn', object: `${from.name}.${column.source}` });
    }
    addIndexes(draft, allocate, notes);
  }
  const byName = new Map(drafts.map((draft) => [draft.from.name, draft]));
  for (const draft of drafts) addConstraints(draft, byName, notes, declare);
  const collations = new Set(
    tables.flatMap(({ columns }) => columns.flatMap(({ collation }) => collation ?? [])),
  );
  for (const object of collations) if (object.endsWith('_ci')) notes.push({ kind: 'collation', object });
  return { prelude, tables: drafts.map(({ to }) => to), notes };
};
