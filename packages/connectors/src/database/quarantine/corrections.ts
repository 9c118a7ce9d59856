/** Manual corrections of quarantined rows. The source still holds the original values. */
import { isDeepStrictEqual } from 'node:util';
import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { hasLedgerTable } from '../ledger/has-table.ts';
import type { ReadSpec } from '../ports.ts';
import { textRows } from '../postgres/session.ts';
import { refusedRow } from './refused-row.ts';

export type Correction = { read: SourceRow; written: SourceRow };

export type OfTable = { target: pg.Client; run: string; name: string; spec: ReadSpec };

export const correctionsOf = async ({ target, run, name, spec }: OfTable): Promise<Correction[]> => {
  if (!(await hasLedgerTable(target, 'correction'))) return [];
  const rows = await textRows(
    target,
    `SELECT q.decoded, c.decoded FROM perennial.correction c JOIN perennial.quarantine q USING (run, name, chunk, ordinal)
     WHERE run = $1 AND name = $2 ORDER BY chunk, ordinal`,
    [run, name],
  );
  return rows.map(([read, written]) => ({
    read: refusedRow(spec.columns, read ?? '{}'),
    written: refusedRow(spec.columns, written ?? '{}'),
  }));
};

/** Applies a row's correction, unless the source row has changed since. */
export const correcting = (
  { columns, key }: ReadSpec,
  corrections: readonly Correction[],
): ((row: SourceRow) => SourceRow) => {
  if (corrections.length === 0) return (row) => row;
  const places = (key.length > 0 ? key : columns).map((column) => columns.indexOf(column));
  const keyJson = (row: SourceRow): string => JSON.stringify(places.map((at) => row[at]));
  const known = new Map(corrections.map((one) => [keyJson(one.read), one]));
  return (row) => {
    const found = known.get(keyJson(row));
    return found && isDeepStrictEqual(found.read, row) ? found.written : row;
  };
};
