/** The data that an upgrade may delete, for its signers. */

import type { MayChange } from '../../site-data/rules.ts';
import { type DatabaseChanges, type Databases, databaseChanges } from './reading.ts';
import { losesRows } from './text.ts';

export const deletionKinds = ['tables', 'rows', 'columns', 'files'] as const;

export type Deletions = Record<(typeof deletionKinds)[number], string[]> & {
  /** The net loss of rows in the rehearsal. Absent if no rehearsal compared the data. */
  rehearsedRows?: number;
};

/** The reading before an upgrade skips the rows of volatile tables, so only the schema shows that one is gone. */
export const droppedUnread = ({ objects = [], tables }: DatabaseChanges): string[] =>
  objects.flatMap(({ type, change, name, parent = name }) =>
    type === 'table' && change === 'removed' && !tables.some((one) => one.name === parent) ? name : [],
  );

/** Alembic and golang-migrate keep the schema's version in one row, which every migration replaces. */
const isVersionTable = (name: string): boolean =>
  /(^|[./])(alembic_version|schema_version|schema_migrations)$/.test(name);

/** `before` and `after` are the rehearsal's readings. What it added is no deletion, although `allowed` names it. */
export const deletionsOf = (allowed: MayChange, before: Databases = {}, after: Databases = {}): Deletions => {
  const { tables = [], rowsDeleted = [], rowsReplaced = [], columns = [], files = [] } = allowed;
  const changes = databaseChanges(before, after);
  const objects = changes.flatMap((one) => one.objects ?? []);
  const notAdded = (type: string, names: string[]): string[] =>
    names.filter(
      (name) => !objects.some((one) => one.type === type && one.name === name && one.change === 'added'),
    );
  const differences = changes.flatMap((one) => one.tables);
  const lost = differences.map((one) => Math.max(0, one.before - one.now));
  // A version 1 plan only warns of a deletion that it does not allow.
  const { dropped = [], rows: shrunk = [] } = Object.groupBy(
    differences.filter(losesRows),
    ({ kind }) => kind,
  );
  const droppedColumns = objects.filter(({ type, change }) => type === 'column' && change === 'removed');
  const union = (names: string[], seen: { name: string }[]): string[] => [
    ...new Set([...names, ...seen.map(({ name }) => name)]),
  ];
  return {
    tables: union([...notAdded('table', tables), ...changes.flatMap(droppedUnread)], dropped),
    rows: union([...rowsDeleted, ...rowsReplaced], shrunk).filter((name) => !isVersionTable(name)),
    columns: union(notAdded('column', columns), droppedColumns),
    files,
    ...(changes.length > 0 && { rehearsedRows: lost.reduce((sum, rows) => sum + rows, 0) }),
  };
};
