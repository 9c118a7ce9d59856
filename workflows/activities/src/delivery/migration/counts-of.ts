import { type TableTotals, totalsOf } from '@perennial/connectors/database/ledger/totals';
import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import type { OpenTarget } from './run-context.ts';

const rowsOf = (totals: TableTotals | undefined): RowCounts => ({
  read: Number(totals?.read ?? 0),
  written: Number(totals?.written ?? 0),
  quarantined: Number(totals?.quarantined ?? 0),
  merged: Number(totals?.merged ?? 0),
});

/** Reads a table's counts from the ledger, which includes the unreported work of crashed lanes. */
export const countsOf = async ({ target, run }: OpenTarget, table: string): Promise<RowCounts> =>
  rowsOf((await totalsOf(target, run, [table]))[0]);

/** Like `countsOf`, for all tables. */
export const accountsOf = async ({ target, run }: OpenTarget): Promise<(RowCounts & { name: string })[]> =>
  (await totalsOf(target, run)).map((totals) => ({ name: totals.name, ...rowsOf(totals) }));
