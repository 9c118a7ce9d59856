/** Sums what an entry of the plan has written, and what it holds in the quarantine. */

import type { ColumnInfo } from '@perennial/domain/migration/schema-info/rules';
import {
  type Amount,
  addAmounts,
  parseAmount,
  parseDisplayedAmount,
  subtractAmounts,
  zeroAmount,
} from '@perennial/domain/migration/value/amount';
import type pg from 'pg';
import { ownRows } from '../mapping/ownership.ts';
import type { Shared } from '../ports.ts';
import { ident, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';

type Written = { schema: string; table: string; column: ColumnInfo; shared: Shared | undefined };

export const sumOfWritten = async (
  client: pg.Client,
  { schema, table, column, shared }: Written,
): Promise<Amount | undefined> => {
  // A direct cast would cut a float to 6 or 15 digits.
  const value = `t.${ident(column.name)}${column.kind === 'float' ? '::text' : ''}::numeric`;
  const [row] = await textRows(
    client,
    `SELECT sum(${value}) FROM ${qualified(schema, table)} t WHERE ${ownRows(shared)}`,
  );
  return parseAmount(row?.[0] ?? '');
};

const amountOf = (text?: string | null): Amount => parseDisplayedAmount(text ?? '') ?? zeroAmount;

/** What the entry's quarantined rows, and people's corrections of them, add to the total of a source column. */
export const sumsInQuarantine = async (
  client: pg.Client,
  { run, name, column }: { run: string; name: string; column: string },
): Promise<{ held: Amount; corrected: Amount }> => {
  const rows = await textRows(
    client,
    `SELECT q.state, q.decoded ->> $3, coalesce(c.decoded, q.decoded) ->> $3
     FROM perennial.quarantine q LEFT JOIN perennial.correction c USING (run, name, chunk, ordinal) WHERE run = $1 AND name = $2`,
    [run, name, column],
  );
  const sums = { held: zeroAmount, corrected: zeroAmount };
  for (const [state, before, after] of rows)
    if (state === 'fixed')
      sums.corrected = addAmounts(sums.corrected, subtractAmounts(amountOf(after), amountOf(before)));
    else sums.held = subtractAmounts(sums.held, amountOf(before));
  return sums;
};
