import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { textRows } from '../postgres/session.ts';
import type { OfTable } from './corrections.ts';
import { refusedRow } from './refused-row.ts';

export type HeldRowRead = { chunk: number; ordinal: number; row: SourceRow };

/** Yields the source values of all open and waived quarantined rows. */
export async function* refusedRows({ target, run, name, spec }: OfTable): AsyncGenerator<HeldRowRead> {
  let after = [-1, -1];
  for (;;) {
    const rows = await textRows(
      target,
      `SELECT chunk, ordinal, decoded FROM perennial.quarantine
       WHERE run = $1 AND name = $2 AND state <> 'fixed' AND (chunk, ordinal) > ($3::int, $4::bigint) ORDER BY chunk, ordinal LIMIT 1000`,
      [run, name, ...after],
    );
    for (const [chunk, ordinal, json] of rows) {
      after = [Number(chunk), Number(ordinal)];
      yield { chunk: Number(chunk), ordinal: Number(ordinal), row: refusedRow(spec.columns, json ?? '{}') };
    }
    if (rows.length < 1000) return;
  }
}
