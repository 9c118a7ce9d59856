import type { RuleCount } from '@perennial/domain/delivery/migration/report/rules';
import type pg from 'pg';
import type { ChunkCount } from '../ports.ts';
import { addRuleCounts } from './add-rule-counts.ts';
import type { Claim } from './claim.ts';

/** Another lane has taken the chunk over: what this one wrote must not be committed. */
export class Fenced extends Error {
  constructor({ name, no, epoch }: Claim) {
    super(`chunk ${no} of ${name} is no longer held under epoch ${epoch}`);
    this.name = 'Fenced';
  }
}

export type Settled = ChunkCount & {
  /** Rows written to each table the rows are split into. */
  splits: Record<string, number>;
  /** By target table, base64 of the buckets' sums. */
  sums: Record<string, string>;
  rules: readonly RuleCount[];
  tookMs: number;
};

/** The last statement of a chunk's transaction. Throws `Fenced` where the claim is lost; the caller rolls back. */
export const settleChunk = async (client: pg.Client, claim: Claim, settled: Settled): Promise<void> => {
  const { run, name, no, epoch } = claim;
  const { read, written, quarantined, merged, splits, sums, rules, tookMs } = settled;
  const { rowCount } = await client.query(
    `UPDATE perennial.chunk SET state = 'done', owner = NULL, lease_until = NULL, read = $5, written = $6, quarantined = $7,
       merged = $8, split_written = $9, sums = $10, took_ms = $11, done_at = clock_timestamp()
     WHERE run = $1 AND name = $2 AND no = $3 AND epoch = $4 AND state = 'claimed'`,
    [
      run,
      name,
      no,
      epoch,
      read,
      written,
      quarantined,
      merged,
      JSON.stringify(splits),
      JSON.stringify(sums),
      Math.round(tookMs),
    ],
  );
  if (rowCount !== 1) throw new Fenced(claim);
  await addRuleCounts(client, claim, rules);
};
