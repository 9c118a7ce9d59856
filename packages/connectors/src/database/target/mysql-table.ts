/** A table of MySQL or MariaDB, with everything that the draft of a target needs. */
import type { ColumnEncoding } from '@perennial/domain/delivery/migration/plan/rules';
import type { CatalogColumn } from '../mysql/kinds.ts';

export type MysqlColumn = CatalogColumn & {
  comment: string;
  /** A constant is the bare value: bytes as `\x00ff`, bits as `b'101'`. */
  exactDefault?: { constant: string } | { expression: string } | undefined;
  /** The plan's encoding, where it overrides the column's character set. */
  encoding?: ColumnEncoding;
};

export type MysqlIndex = {
  name: string;
  unique: boolean;
  method: string;
  /** `column` is null for an expression; `prefix` is the indexed length. */
  parts: { column: string | null; prefix: string | null; descending: boolean }[];
};

export type MysqlForeignKey = {
  name: string;
  columns: string[];
  /** With its database if that is another one. */
  table: string;
  references: string[];
  onUpdate: string;
  onDelete: string;
};

export type MysqlTable = {
  name: string;
  database: string;
  isMariadb: boolean;
  comment: string;
  /** Partitioned or system-versioned. */
  isSpecial: boolean;
  columns: MysqlColumn[];
  indexes: MysqlIndex[];
  foreignKeys: MysqlForeignKey[];
  checks: { name: string; clause: string }[];
};
