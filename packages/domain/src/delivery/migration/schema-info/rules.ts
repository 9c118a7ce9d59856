/** What introspection says of a database, in one form for every engine. */

/** How values are compared and written as text; every engine maps its own types onto these. */
export const valueKinds = [
  'text',
  'integer',
  'decimal',
  'float',
  'boolean',
  'date',
  'time',
  'timestamp',
  'timestamptz',
  'bytes',
  'bits',
  'uuid',
  'json',
  'other',
] as const;
export type ValueKind = (typeof valueKinds)[number];

export type ColumnInfo = {
  name: string;
  /** The engine's type name: `character varying(40)`, `decimal(18,6) unsigned`. */
  type: string;
  kind: ValueKind;
  nullable: boolean;
  /** Characters. */
  length?: number;
  precision?: number;
  scale?: number;
  /** Its character set (e.g. latin1) accepts any bytes, so the plan's encoding applies. */
  anyBytes?: boolean;
  /** MySQL: different texts can be equal in its collation. */
  looseEquality?: true;
  /** Enum labels. */
  labels?: string[];
  /** Of a `money` column: 1234567 and -1234567 as its server prints them. */
  moneySamples?: string[];
  /** MySQL's unsigned integers reach twice as far. */
  unsigned?: boolean;
  hasDefault: boolean;
  /** Computed by the database; cannot be written. */
  generated: boolean;
  /** GENERATED ALWAYS AS IDENTITY: an insert can override it, an update cannot. */
  numbered?: boolean;
  /** Of a target, when a plan is drafted. */
  comment?: string;
};

export type ForeignKey = { columns: string[]; table: string; references: string[] };

export const doubtKinds = ['spaces', 'cut', 'struck', 'uncalculated', 'font', 'scale', 'currency'] as const;

/** Cells that may not mean what they store. `rows` are the first few. `column` is empty for rows that are struck through. */
export type SheetDoubt = {
  kind: (typeof doubtKinds)[number];
  column: string;
  /** The column's letter. */
  letter?: string;
  rows: number[];
  example: string;
};

/** What makes a file an exported report instead of a plain table. */
export type SheetFacts = {
  /** Set if the header is not simply the first row. */
  skip?: number;
  headerRows?: number;
  /** The columns to which a heading or a title gives a unit such as 万元. Unless `isMoney`, it may not apply. */
  units?: { column: string; factor: string; isMoney: boolean }[];
  /** The last few totals, subtotals and footers. */
  summaryRows: { row: number; label: string }[];
  /** The first few totals that are not the sum of their rows. */
  wrongTotals: { row: number; column: string; stated: string; summed: string }[];
  /** Columns with cells merged over several rows. */
  merged: { column: string; isAmount: boolean }[];
  /** Columns with numbers that are displayed with leading zeros, each with an example. */
  codes: { column: string; stored: string; displayed: string }[];
  doubts?: SheetDoubt[];
};

/** The label of a total row that has none. */
export const unlabelled = '∑';

export type TableInfo = {
  /** Of PostgreSQL, as in `table-name.ts`. */
  name: string;
  /** A view or a materialized view: it can be read, but has no change capture. */
  view?: true;
  /** It, or one of its partitions, is unlogged or foreign, so change capture would miss changes. */
  unlogged?: true;
  /** Changes would be read from the log, which does not identify this table's rows. */
  noReplicaIdentity?: true;
  /** Its replica identity has a generated column. Publishing it would make PostgreSQL refuse its updates. */
  generatedReplicaIdentity?: true;
  /** Set for one of the plan's `queries`, which counts as a view. `fault`: why the source rejects it. */
  query?: { fault?: string };
  /** Of a target table that is not empty, when a plan is drafted: the primary keys of its first rows. */
  existingKeys?: string[];
  /** Of a target, when a plan is drafted. */
  comment?: string;
  columns: ColumnInfo[];
  /** Empty where the table has none. */
  primaryKey: string[];
  uniques: string[][];
  /** Deferrable keys, which an upsert cannot use. */
  deferrable?: string[][];
  foreignKeys: ForeignKey[];
  /** Inheriting tables other than partitions. Queries on this table include their rows. */
  children?: string[];
  /** PostgreSQL rules on INSERT or UPDATE, which prevent upserts. */
  rewrites?: string[];
  /** Deferred constraint triggers. */
  lateTriggers?: string[];
  /** A foreign key's action (CASCADE, SET NULL) may change its rows without firing its triggers, as in MySQL. */
  changedByCascade?: true;
  /** The engine's estimate; -1 where it has none. */
  rows: number;
  bytes?: number;
  /** A sheet's subtotal and total rows, which are checked but not read as data. */
  totalRows?: number;
  sheet?: SheetFacts;
  /** A file's own encoding, if it differs from the plan's. */
  encoding?: string;
};

export const objectKinds = [
  'view',
  'routine',
  'trigger',
  'rule',
  'policy',
  'event',
  'sequence',
  'largeObjects',
  // Any other definition that holds no rows, such as an operator or a cast.
  'definition',
] as const;
export type ObjectKind = (typeof objectKinds)[number];

/** `tables`: those that use a sequence, or the one that a trigger, rule or policy is on. Large objects are one entry, named by their count. */
export type DatabaseObject = {
  kind: ObjectKind;
  name: string;
  tables: string[];
  /** A sequence that the user may not both read and set, or large objects that the user may not read. */
  denied?: true;
  /** The columns that a sequence fills. */
  columns?: { table: string; column: string }[];
  /** A sequence's increment; absent if the user may not read it. */
  step?: string;
};

export const featureKinds = ['rowHistory', 'extensionTable', 'notExported', 'unrecognised'] as const;

/** Something in the catalogue that may hold or affect data, and that copying the tables' rows does not cover. */
export type Feature = {
  kind: (typeof featureKinds)[number];
  object: string;
  /** In the catalogue's words, such as `ENGINE=FEDERATED`. */
  detail: string;
  /** Excluding this table, or this column of it, excludes the feature too. */
  table?: string;
  column?: string;
};

export const tablePrivileges = ['select', 'insert', 'update', 'delete', 'truncate'] as const;
export type TablePrivilege = (typeof tablePrivileges)[number];

export type RoleGrant = { role: string; privileges: TablePrivilege[]; tables: string[] };

export type SchemaInfo = {
  engine: 'postgres' | 'mysql' | 'files' | 'bacpac';
  version: string;
  /** As the engine calls it: `UTF8`, `SQL_ASCII`, `utf8mb4`. */
  encoding: string;
  tables: TableInfo[];
  /** Everything else; absent where only some tables were asked for. */
  objects?: DatabaseObject[];
  /** The user may not see the whole database. MySQL hides tables and columns on which a user has no privilege. */
  partial?: true;
  features?: Feature[];
  /** Kinds of code that the user may not be able to list. */
  unlisted?: ObjectKind[];
  /** PostgreSQL: table privileges by role, including those of owners. */
  grants?: RoleGrant[];
  /** PostgreSQL: the ordinary roles that the user can switch to. */
  roles?: string[];
  /** Only where the default schema has no table: schemas (of MySQL: databases) that have some. */
  elsewhere?: string[];
  /** Of a target that the run has yet to create: the tables it will add, and the statements that would fail. */
  planned?: { tables: string[]; faults: { stage: string; statement: string; reason: string }[] };
};
