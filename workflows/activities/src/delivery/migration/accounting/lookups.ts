/** Accounts for the rows of the tables that amounts are looked up in. Each must be fetched once. */
import { lookupKey } from '@perennial/domain/delivery/migration/expression/lookup';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import {
  type LookupExpression,
  originsOf,
} from '@perennial/domain/delivery/migration/reconciliation/origins';
import type { RowAccount } from '@perennial/domain/delivery/migration/reconciliation/rules';
import { amountLookups, idOfLookup } from '@perennial/domain/delivery/migration/reconciliation/uses';
import {
  type Amount,
  addAmounts,
  amountText,
  multiplyAmounts,
  parseDisplayedAmount,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { oneLine } from '@perennial/domain/text/rules';
import { emptyLookup } from '../load-lookups.ts';
import { firstSheetRows } from '../mapping/sheet-rows.ts';
import type { AccountedRun, LookupAccount, LookupAccounts } from './context.ts';
import { scanEntry } from './scan-entry.ts';

/** `key` is undefined if a part of it is empty, so that nothing can fetch the row. */
type LookupRow = { key: string | undefined; label: string; amount: Amount; sheetRow: number | undefined };

/** `arrivals` counts, by the key of a row of the lookup, the entry's rows that have written its value. */
type Fetches = {
  entry: TablePlan;
  id: string;
  /** The table itself, or the one that it adds up. */
  sheet: string;
  rows: LookupRow[];
  arrivals: Map<string, number>;
  held: Set<string>;
};

const maxNamed = 5;
const { signal } = new AbortController();

const countFetches = async (
  context: AccountedRun,
  entry: TablePlan,
  lookup: LookupExpression,
): Promise<Fetches> => {
  const { run, source } = context;
  const { table, by, value } = lookup;
  const { map: exactKeys, key: columns } = await emptyLookup(
    run.source,
    source,
    { table, by, value },
    run.readsAsBefore,
  );
  const query = run.plan.queries?.find(({ name }) => name === table);
  const isSumByKey = query && 'from' in query && columns.every((name) => query.groupBy.includes(name));
  const sheet = isSumByKey ? query.from : table;
  const sheetRows = await firstSheetRows(run, { from: sheet }, columns);
  const rows: LookupRow[] = [];
  for await (const batch of run.source.read({ table, columns: [value, ...columns], key: [] }, {}, signal))
    batch.each(([text, ...parts]) => {
      const key = parts.every((part) => typeof part === 'string') ? lookupKey(parts) : undefined;
      const label = parts.map((part) => (typeof part === 'string' ? part : 'NULL')).join(', ');
      rows.push({
        key,
        label,
        sheetRow: sheetRows.get(lookupKey(parts.map(String))),
        amount: parseDisplayedAmount(typeof text === 'string' ? text : '') ?? zeroAmount,
      });
      if (key !== undefined) exactKeys.set(key, key);
    });
  const id = idOfLookup(lookup);
  const addsUp = entry.columns.some((mapping) =>
    originsOf(context, entry, mapping).some(
      (one) => one.isMergedBySum && one.lookup && idOfLookup(one.lookup) === id,
    ),
  );
  const fetches: Fetches = { entry, id, sheet, rows, arrivals: new Map(), held: new Set() };
  await scanEntry(run, entry.name, ({ outcome, keys }) => {
    const asked = keys.get(id);
    const key = asked === undefined ? undefined : exactKeys.get(asked);
    if (typeof key !== 'string') return;
    if (outcome === 'held') fetches.held.add(key);
    else if (outcome === 'written' || addsUp) fetches.arrivals.set(key, (fetches.arrivals.get(key) ?? 0) + 1);
  });
  return fetches;
};

/** `siblings` divide the same table, or fill the same one. A row that only they fetch counts as filtered. */
const accountOf = ({ sheet, rows, arrivals, held }: Fetches, siblings: readonly Fetches[]): LookupAccount => {
  const counts = { moved: 0, held: 0, filtered: 0, dropped: 0, referenced: 0, repeated: 0 };
  const causes: LookupAccount['causes'] = {};
  const keys: RowAccount['keys'] = {};
  const droppedRows: number[] = [];
  const seen = new Set<string | undefined>([undefined]);
  const deviate = (
    cause: 'held' | 'filtered' | 'dropped' | 'repeated',
    { label, amount, sheetRow }: LookupRow,
    times: number,
  ) => {
    counts[cause] += 1;
    causes[cause] = addAmounts(
      causes[cause] ?? zeroAmount,
      multiplyAmounts(amount, { units: BigInt(times), scale: 0 }),
    );
    if ((cause === 'dropped' || cause === 'repeated') && counts[cause] <= maxNamed)
      keys[cause] = [...(keys[cause] ?? []), `${oneLine(label, 24)}: ${amountText(amount)}`];
    if (cause === 'dropped' && sheetRow && counts[cause] <= maxNamed) droppedRows.push(sheetRow);
  };
  for (const row of rows) {
    // A lookup holds one value for each key, so further rows of that key never arrive.
    const key = seen.has(row.key) ? undefined : row.key;
    seen.add(key);
    const times = key === undefined ? 0 : (arrivals.get(key) ?? 0);
    if (times > 0) counts.moved += 1;
    if (row.amount.units === 0n) counts.referenced += Number(times === 0);
    else if (times > 1) deviate('repeated', row, times - 1);
    else if (times === 1) continue;
    else if (key !== undefined && held.has(key)) deviate('held', row, -1);
    else if (key !== undefined && siblings.some((one) => one.arrivals.has(key) || one.held.has(key)))
      deviate('filtered', row, -1);
    else deviate('dropped', row, -1);
  }
  const droppedFrom = droppedRows.length > 0 ? { sheet, rows: droppedRows } : undefined;
  return { counts: { rows: rows.length, ...counts, elsewhere: counts.filtered, keys, droppedFrom }, causes };
};

export const accountLookups = async (context: AccountedRun): Promise<LookupAccounts> => {
  const all: Fetches[] = [];
  for (const entry of context.plan.tables)
    for (const lookup of amountLookups(entry, context)) all.push(await countFetches(context, entry, lookup));
  const accounts = all.map((own) => {
    const { entry, id } = own;
    const siblings = all.filter(
      (one) => one !== own && one.id === id && (one.entry.from === entry.from || one.entry.to === entry.to),
    );
    return { name: entry.name, id, account: accountOf(own, siblings) };
  });
  return (entry, lookup) =>
    accounts.find(({ name, id }) => name === entry.name && id === idOfLookup(lookup))?.account;
};
