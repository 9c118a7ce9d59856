import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import type { Claim } from '../ledger/claim.ts';
import { type HexField, sheetRowField } from '../quarantine/list.ts';
import type { RejectedRow } from './map-chunk.ts';

/** A row's fields by column. Binary and undecodable values are hex, so that a reviewer can inspect them. */
const decodedOf = (columns: readonly string[], row: SourceRow): Record<string, string | null | HexField> =>
  Object.fromEntries(
    columns.map((column, i) => {
      const field = row[i] ?? null;
      if (field === null || typeof field === 'string')
        return [column, field?.replaceAll('\0', '\u2400') ?? null];
      const hex = Buffer.from(field.bytes).toString('hex');
      return [column, field.undecodable ? { hex } : { hex, binary: true }];
    }),
  );

/** jsonb takes no NUL: shown as its symbol, while `raw` keeps the byte. */
const storable = (reasons: RejectedRow['reasons']): string =>
  JSON.stringify(reasons).replaceAll('\\u0000', '\u2400');

/** Runs in the chunk's transaction, so each row is either written or quarantined. */
export const quarantineRows = async (
  client: pg.Client,
  { run, name, no }: Claim,
  columns: readonly string[],
  rows: readonly RejectedRow[],
): Promise<void> => {
  const size = 1_000;
  for (let at = 0; at < rows.length; at += size) {
    const part = rows.slice(at, at + size);
    await client.query(
      `INSERT INTO perennial.quarantine (run, name, chunk, ordinal, raw, decoded, reasons)
       SELECT $1, $2, $3, * FROM unnest($4::bigint[], $5::bytea[], $6::jsonb[], $7::jsonb[])`,
      [
        run,
        name,
        no,
        part.map((r) => r.ordinal),
        part.map((r) => Buffer.from(r.raw)),
        part.map((r) => JSON.stringify({ ...decodedOf(columns, r.row), [sheetRowField]: r.sheetRow })),
        part.map((r) => storable(r.reasons)),
      ],
    );
  }
};
