/** Finds the money that a mapping forgets. Its column is excluded, or no query reads it, so no other total would show it. */

import { sumOfTable } from '@perennial/connectors/database/accounting/source';
import { tableOf } from '@perennial/domain/delivery/migration/check/find';
import { expressionsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import { isAmountName, isNumeric } from '@perennial/domain/delivery/migration/reconciliation/amount-names';
import { significantDecimals } from '@perennial/domain/delivery/migration/reconciliation/explain';
import { originsOf } from '@perennial/domain/delivery/migration/reconciliation/origins';
import type { Accounting } from '@perennial/domain/delivery/migration/reconciliation/rules';
import { amountText, roundAmount } from '@perennial/domain/delivery/migration/value/amount';
import { tablePlanOf } from '../open-table.ts';
import type { CountedRun } from './context.ts';

export const amountsLeftOut = async (context: CountedRun): Promise<Accounting['leftOut']> => {
  const { plan, source, sql, rows } = context;
  const found: Accounting['leftOut'] = [];
  for (const [name, accounts] of Map.groupBy(rows, ({ table }) => table)) {
    const table = tableOf(source, name);
    // The tables behind a view have accounts of their own.
    const isTraced = accounts.some(({ entry }) =>
      rows.some((one) => one.view === name && one.entry === entry),
    );
    if (!table || table.query || isTraced || accounts.some(({ role }) => role === 'untraced')) continue;
    const amounts = table.columns.filter(
      (one) => (isNumeric(one) || one.kind === 'text') && isAmountName(one.name),
    );
    if (amounts.length === 0) continue;
    const entries = accounts.map(({ entry }) => tablePlanOf(plan, entry));
    // A view that carries no amount is not traced, and counts as a table.
    const sources = table.view ? { ...context, views: undefined } : context;
    const origins = entries.flatMap((entry) =>
      [entry, ...(entry.splits ?? [])].flatMap(({ columns }) =>
        columns.flatMap((one) => originsOf(sources, entry, one)),
      ),
    );
    const codes = entries
      .flatMap(expressionsOf)
      .flatMap((one) => ('codes' in one && 'from' in one.codes.of ? one.codes.of.from : []));
    for (const column of amounts) {
      if (
        codes.includes(column.name) ||
        origins.some((one) => one.table === name && one.column === column.name)
      )
        continue;
      const sum = await sumOfTable(sql, table, column);
      if (sum?.units)
        found.push({
          table: name,
          column: column.name,
          amount: amountText(roundAmount(sum, significantDecimals)),
        });
    }
  }
  return found;
};
