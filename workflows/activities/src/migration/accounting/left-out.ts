/** Finds the money that a mapping forgets. Its column is excluded, or no query reads it, so no other total would show it. */

import { sumOfTable } from '@perennial/connectors/database/accounting/source';
import { tableOf } from '@perennial/domain/migration/check/find';
import { isAmountName, isNumeric } from '@perennial/domain/migration/reconciliation/amount-names';
import { significantDecimals } from '@perennial/domain/migration/reconciliation/explain';
import { originsOf } from '@perennial/domain/migration/reconciliation/origins';
import type { Accounting } from '@perennial/domain/migration/reconciliation/rules';
import { amountText, roundAmount } from '@perennial/domain/migration/value/amount';
import { tablePlanOf } from '../open-table.ts';
import type { CountedRun } from './context.ts';

export const amountsLeftOut = async (context: CountedRun): Promise<Accounting['leftOut']> => {
  const { plan, source, sql, rows } = context;
  const found: Accounting['leftOut'] = [];
  for (const [name, accounts] of Map.groupBy(rows, ({ table }) => table)) {
    const table = tableOf(source, name);
    if (!table || table.query || accounts.some(({ role }) => role === 'untraced')) continue;
    const amounts = table.columns.filter(
      (one) => (isNumeric(one) || one.kind === 'text') && isAmountName(one.name),
    );
    if (amounts.length === 0) continue;
    const origins = accounts
      .map(({ entry }) => tablePlanOf(plan, entry))
      .flatMap((entry) =>
        [entry, ...(entry.splits ?? [])].flatMap(({ columns }) =>
          columns.flatMap((one) => originsOf(context, entry, one)),
        ),
      );
    for (const column of amounts) {
      if (origins.some((one) => one.table === name && one.column === column.name)) continue;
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
