/** Sums what an entry of the plan has written, and what it holds in the quarantine. */

import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import {
  type Amount,
  addAmounts,
  parseAmount,
  parseDisplayedAmount,
  subtractAmounts,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import type pg from 'pg';
import { ownRows } from '../mapping/ownership.ts';
import type { Shared, SourcePort } from '../ports.ts';
import { ident, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { correctionsOf, type OfTable } from '../quarantine/corrections.ts';
import { settledRows } from '../quarantine/settled-rows.ts';

export type Written = { schema: string; table: string; column: ColumnInfo; shared: Shared | undefined };

/** A direct cast would cut a float to 6 or 15 digits. */
const exactValue = ({ name, kind }: ColumnInfo): string =>
  `t.${ident(name)}${kind === 'float' ? '::text' : ''}::numeric`;

export const sumOfWritten = async (
  client: pg.Client,
  { schema, table, column, shared }: Written,
): Promise<Amount | undefined> => {
  const [row] = await textRows(
    client,
    `SELECT sum(${exactValue(column)}) FROM ${qualified(schema, table)} t WHERE ${ownRows(shared)}`,
  );
  return parseAmount(row?.[0] ?? '');
};

/** One row for each group: its values, and then its sum. */
export const groupsOfWritten = (
  client: pg.Client,
  { schema, table, column, shared }: Written,
  groupBy: readonly string[],
): Promise<(string | null)[][]> => {
  const groups = groupBy.map((name) => `t.${ident(name)}`).join(', ');
  return textRows(
    client,
    `SELECT ${groups}, sum(${exactValue(column)}) FROM ${qualified(schema, table)} t
     WHERE ${ownRows(shared)} AND t.${ident(column.name)} IS NOT NULL GROUP BY ${groups}`,
  );
};

const amountOf = (field: unknown): Amount =>
  parseDisplayedAmount(typeof field === 'string' ? field : '') ?? zeroAmount;

/** What the entry's quarantined rows add to the total of a source column, and whether people have corrected any value of it. */
export const sumsInQuarantine = async (
  client: pg.Client,
  { run, name, column }: { run: string; name: string; column: string },
): Promise<{ held: Amount; isCorrected: boolean }> => {
  const rows = await textRows(
    client,
    `SELECT q.state, q.decoded ->> $3, coalesce(c.decoded, q.decoded) ->> $3
     FROM perennial.quarantine q LEFT JOIN perennial.correction c USING (run, name, chunk, ordinal) WHERE run = $1 AND name = $2`,
    [run, name, column],
  );
  return {
    held: rows
      .filter(([state]) => state !== 'fixed')
      .reduce((sum, [, value]) => subtractAmounts(sum, amountOf(value)), zeroAmount),
    isCorrected: rows.some(([, before, after]) => before !== after),
  };
};

export const hasCorrections = async (
  client: pg.Client,
  { run, name }: { run: string; name: string },
): Promise<boolean> =>
  (
    await textRows(client, 'SELECT FROM perennial.correction WHERE run = $1 AND name = $2 LIMIT 1', [
      run,
      name,
    ])
  ).length > 0;

/** What those corrections add. It reads the source, because a later change of a row there replaces its correction. */
export const sumOfCorrections = async (
  job: OfTable & { source: SourcePort },
  column: string,
): Promise<Amount> => {
  const settled = settledRows(await correctionsOf(job), []);
  const at = job.spec.columns.indexOf(column);
  let sum = zeroAmount;
  for await (const batch of job.source.read(job.spec, {}, new AbortController().signal))
    batch.each((row) => {
      const written = settled.asWritten(row) ?? row;
      if (written !== row) sum = addAmounts(sum, subtractAmounts(amountOf(written[at]), amountOf(row[at])));
    });
  return sum;
};
