/** Stores the source profile for the report. Minima and maxima are rounded outwards to hide actual values. */

import type { ColumnFacts } from '@perennial/connectors/database/profile/column-profile';
import type { TableFacts } from '@perennial/connectors/database/profile/profile-table';
import type { Measured, ProfiledColumn } from '@perennial/domain/delivery/migration/report/rules';
import type { ColumnInfo, ValueKind } from '@perennial/domain/delivery/migration/schema-info/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';

export type ProfiledTable = {
  facts: TableFacts;
  /** Of the table in the source. */
  columns: readonly ColumnInfo[];
  orphans: number;
};

const numbers: ReadonlySet<ValueKind> = new Set(['integer', 'decimal', 'float']);
const dates: ReadonlySet<ValueKind> = new Set(['date', 'timestamp', 'timestamptz']);

export const numbersIn = (columns: readonly ColumnInfo[]): Set<string> =>
  new Set(columns.filter(({ kind }) => numbers.has(kind)).map(({ name }) => name));

/** 4,711 lies between 4,000 and 5,000. */
export const boundOf = (value: number, round: (n: number) => number): number => {
  const unit = Math.max(1, 10 ** Math.floor(Math.log10(Math.abs(value) || 1)));
  const bound = round(value / unit) * unit;
  // Clamps infinities to ±Number.MAX_VALUE; `+ 0` turns -0 into 0.
  return (Number.isFinite(bound) ? bound : Math.sign(value) * Number.MAX_VALUE) + 0;
};

const yearIn = (text = ''): number | undefined => {
  const year = /^(\d{4,6})-\d\d-\d\d(?!.*BC)/.exec(text)?.[1];
  return year === undefined ? undefined : Number(year);
};

const rangeOf = ({ low, high, least, greatest }: ColumnFacts, kind?: ValueKind): ProfiledColumn['range'] => {
  if (low !== undefined && high !== undefined) return [boundOf(low, Math.floor), boundOf(high, Math.ceil)];
  if (kind === undefined || !dates.has(kind)) return undefined;
  const [from, to] = [yearIn(least), yearIn(greatest)];
  return from === undefined || to === undefined ? undefined : [from, to];
};

const columnOf = (facts: ColumnFacts, info: ColumnInfo | undefined): ProfiledColumn => {
  const { column, nulls, empty, longest, undecodable, control } = facts;
  const range = rangeOf(facts, info?.kind);
  return {
    column,
    nulls,
    empty,
    longest,
    undecodable,
    control,
    ...(info ? { type: info.type } : {}),
    ...(range ? { range } : {}),
  };
};

export const recordProfile = (
  { reports }: Pick<StepDeps, 'reports'>,
  { tenant, no }: { tenant: string; no: string },
  tables: readonly ProfiledTable[],
): Promise<void> => {
  const at = Date.now();
  const notices = tables.flatMap(({ facts: { name, columns } }) =>
    columns.flatMap(({ column, paths }) =>
      paths ? asEvidence(msg('values.paths', { column: `${name}.${column}`, count: paths })) : [],
    ),
  );
  return reports.note(tenant, no, [
    ...tables.map(({ facts, columns, orphans }): Measured => {
      const { name: table, rows, rejectedRows: rejected, repeatedKeys } = facts;
      const each = facts.columns.map((one) => {
        const info = columns.find(({ name }) => name === one.column);
        return columnOf(one, info);
      });
      const profile = { rows, rejected, repeatedKeys, orphans, columns: each };
      return { load: 'source', part: 'profile', table, at, checks: [], profile };
    }),
    { load: 'source', part: 'paths', table: '', at, checks: [], checked: { limits: [], notices } },
  ]);
};
