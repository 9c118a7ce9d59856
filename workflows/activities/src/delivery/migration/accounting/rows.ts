/** Accounts for every row of each source table, starting from a count of the table alone. */

import { deviationsOf, keepsEveryRow } from '@perennial/connectors/database/accounting/source';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { reasonOf } from '@perennial/connectors/errors';
import { tableOf } from '@perennial/domain/delivery/migration/check/find';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { isAmountName } from '@perennial/domain/delivery/migration/reconciliation/amount-names';
import { originsOf } from '@perennial/domain/delivery/migration/reconciliation/origins';
import type { RowAccount } from '@perennial/domain/delivery/migration/reconciliation/rules';
import { type Use, usesOf } from '@perennial/domain/delivery/migration/reconciliation/uses';
import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import { countSmallTables } from '../count-small-tables.ts';
import type { AccountedRun, LookupAccounts } from './context.ts';

type Counts = Partial<RowAccount>;

const countRows = async ({ run, source }: AccountedRun, table: string, where?: string): Promise<number> => {
  const hasUserSql = where !== undefined || tableOf(source, table)?.view;
  return Number(await run.source.count({ table, columns: [], key: [], where, hasUserSql }));
};

const fromLedger = ({ columns }: TablePlan, { written, merged, quarantined }: RowCounts): Counts => ({
  moved: written,
  summed: merged,
  merged,
  ...(merged > 0 && columns.some(({ onMerge }) => onMerge === 'sum') && { addsUp: true }),
  held: quarantined,
});

const amountsOf = (context: AccountedRun, entry: TablePlan): string[] =>
  entry.columns.flatMap((mapping) =>
    originsOf(context, entry, mapping).flatMap(({ column }) =>
      [column, mapping.to].some(isAmountName) ? `${column}\0${mapping.to}` : [],
    ),
  );

/** Entries that divide one table between them may leave a gap, or overlap. */
const sharedRows = async (context: AccountedRun, entry: TablePlan): Promise<Counts> => {
  const { from, to, where } = entry;
  if (where === undefined) return {};
  const others = context.plan.tables.filter((one) => one !== entry && one.from === from);
  const takenBy = async (entries: TablePlan[], test: string): Promise<number> => {
    const taken = entries.map((one) => `(${one.where ?? '1 = 1'}\n)`).join(' OR ');
    return taken === '' ? 0 : countRows(context, from, `(${where}\n) ${test} AND (${taken})`);
  };
  const rivals = others.filter((one) => one.to === to && one.where !== where);
  const repeated = await takenBy(rivals, 'IS TRUE');
  const doublesMoney =
    repeated > 0 &&
    rivals.some((rival) => amountsOf(context, rival).some((one) => amountsOf(context, entry).includes(one)));
  const elsewhere = await takenBy(
    others.filter((one) => one.where),
    'IS NOT TRUE',
  );
  return { elsewhere, repeated, ...(doublesMoney && { role: 'strict' }) };
};

const leftOutOf = async ({ sql }: AccountedRun, { traced, mayRepeat, outcome }: Use): Promise<Counts> => {
  if (!traced || (await keepsEveryRow(sql, traced, mayRepeat))) return {};
  const { filtered, filteredNull, dropped, repeated } = await deviationsOf(sql, traced);
  const conditions = outcome === 'copied' || !traced.joined ? traced.filters : traced.own;
  return {
    filtered: filtered.rows + filteredNull.rows,
    filteredNull: filteredNull.rows,
    dropped: dropped.rows,
    repeated: mayRepeat ? 0 : repeated.rows,
    filter: [...conditions, traced.having?.condition].filter(Boolean).join(' AND '),
  };
};

const countsOf = async (context: AccountedRun, entry: TablePlan, use: Use, rows: number): Promise<Counts> => {
  try {
    const left = await leftOutOf(context, use);
    const passing = rows - (left.filtered ?? 0) - (left.dropped ?? 0);
    const ledger = context.ledger(entry.name);
    if (use.outcome === 'copied')
      return {
        ...left,
        ...fromLedger(entry, ledger),
        unaccounted: passing - ledger.read,
        ...(await sharedRows(context, entry)),
      };
    const isOneToOne =
      use.outcome === 'moved' && !use.view && !use.mayRepeat && !left.repeated && passing === ledger.read;
    return { ...left, ...(isOneToOne ? fromLedger(entry, ledger) : { [use.outcome]: passing }) };
  } catch (error) {
    if (isUnavailable(error)) throw error;
    return { role: 'untraced', unaccounted: rows, failure: reasonOf(error) };
  }
};

/** One document holds the accounts of up to 2,000 tables. */
const withoutZeros = (counts: Counts): Counts =>
  Object.fromEntries(Object.entries(counts).filter(([, value]) => value));

/** `isCounted`: the step before has compared the count of each unfiltered table with the ledger. */
export const accountRows = async (
  context: AccountedRun,
  lookups: LookupAccounts,
  isCounted: boolean,
): Promise<RowAccount[]> => {
  const { run, plan, source, sql, ledger } = context;
  const small = isCounted ? undefined : await countSmallTables(run, plan.tables);
  const sizes = new Map<string, number>();
  for (const { name, from, where } of plan.tables) {
    const rows = small ? small.get(name) : ledger(name).read;
    if (where === undefined && rows !== undefined) sizes.set(from, Number(rows));
  }
  const accounts: RowAccount[] = [];
  for (const entry of plan.tables) {
    for (const use of usesOf(entry, context, sql)) {
      const { table, role, view, lookup } = use;
      const { query, totalRows } = tableOf(source, table) ?? {};
      const fetched = lookup && lookups(entry, lookup)?.counts;
      const rows = fetched?.rows ?? sizes.get(table) ?? (await countRows(context, table));
      sizes.set(table, rows);
      const counts = fetched
        ? { ...fetched, isResult: query && (true as const) }
        : await countsOf(context, entry, use, rows);
      const notes = { totalRows, view, allowed: entry.allow };
      accounts.push({ table, entry: entry.name, role, rows, ...withoutZeros({ ...counts, ...notes }) });
    }
    const result = ledger(entry.name);
    if (tableOf(source, entry.from)?.query)
      accounts.push({
        table: entry.from,
        entry: entry.name,
        role: 'shown',
        isResult: true,
        rows: result.read,
        ...withoutZeros(fromLedger(entry, result)),
      });
  }
  return accounts;
};
