/** A target schema that the run creates: its DDL in the plan, and the model from which `migrate init` drafts it. */
import type { ForeignKey, SchemaInfo } from '../schema-info/rules.ts';

/** SQL scripts. Names without a schema belong to the plan's `target.schema`. */
export type CreateTarget = {
  /** Lossy choices and objects that are not carried over, for the signers. */
  notes?: string[];
  beforeLoad: string;
  /** Indexes and foreign keys. */
  afterLoad?: string;
  /** Runs inside the freeze, after the last change was applied: triggers, which would alter migrated rows. */
  atCutover?: string;
};

export const ddlStages = ['beforeLoad', 'afterLoad', 'atCutover'] as const;
export type DdlStage = (typeof ddlStages)[number];

/** What is migrated of the source, by name. `sequences` are those that no table uses. */
export type Selection = { tables: string[]; sequences: string[] };

export type DraftedTarget = {
  createTarget: CreateTarget;
  /** The target as it will be once all of the DDL has run. */
  target: SchemaInfo;
  /** Source and target name of each table, and of the columns whose names differ. */
  tables: { from: string; to: string; renamed: { from: string; to: string }[] }[];
};

/** All members but the two names and the comment are SQL. */
export type ColumnDefinition = {
  source: string;
  name: string;
  type: string;
  notNull: boolean;
  identity?: string | undefined;
  default?: string | undefined;
  generated?: string | undefined;
  collation?: string | undefined;
  comment?: string | undefined;
};

export type TableDefinition = {
  /** Absent for a partition, which is loaded through its parent. */
  source?: string;
  /** As plans name it. */
  name: string;
  /** As SQL names it. */
  sql: string;
  columns: ColumnDefinition[];
  /** The constraint that identifies rows. The load needs it, so it is part of CREATE TABLE. */
  key?: string | undefined;
  checks: string[];
  /** `parent FOR VALUES …` */
  partitionOf?: string | undefined;
  partitionBy?: string | undefined;
  comment?: string | undefined;
  /** Statements that follow CREATE TABLE. */
  setup: string[];
  indexes: string[];
  foreignKeys: { statement: string; key: ForeignKey }[];
  atCutover: string[];
};

export const noteKinds = [
  'renamed',
  'zeroDate',
  'boolean',
  'signed',
  'zerosKept',
  'zerosLost',
  'interval',
  'labelsAsText',
  'geometry',
  'collation',
  'fullText',
  'flattened',
  'notDeferrable',
  'notValid',
  'inferred',
  'offset',
  'opaque',
  'identity',
  'plainColumn',
  'noDefault',
  'omitted',
  'disagrees',
] as const;
export type Note = { kind: (typeof noteKinds)[number]; object: string };

export type SchemaDefinition = {
  /** Statements that tables depend on: schemas, extensions, types, sequences and functions. */
  prelude: string[];
  tables: TableDefinition[];
  notes: Note[];
};
