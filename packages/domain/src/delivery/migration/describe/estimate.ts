/** Rough duration estimates for loading and verification; for planning, not for commitments. */
import type { Plan } from '../plan/rules.ts';
import type { TableRun } from '../run/rules.ts';

/** Rows per second. `count` is for COUNT queries. */
export type Pace = { copy: number; upsert: number; verify: number; count: number };

/** A table that was copied at the site before, in a rehearsal or a load. */
export type Copied = { rows: number; ms: number };

/**
 * Two lanes on two cores, rows of about 180 bytes, PostgreSQL on the same machine: what was measured when the engine was
 * built. Networks and busy servers are slower; a rehearsal says by how much.
 */
const measured: Pace = { copy: 120_000, upsert: 80_000, verify: 180_000, count: 8_000_000 };

/** In smaller tables, connection overhead dominates the timing. */
const minSampleRows = 100_000;

/** The largest table of the latest run that copied a large enough sample. */
export const copiedBefore = (
  runs: readonly { tables: readonly Pick<TableRun, 'read' | 'startedAt' | 'endedAt'>[] }[],
): Copied | undefined => {
  for (const { tables } of runs) {
    const [largest] = tables
      .flatMap(({ read, startedAt, endedAt }) =>
        startedAt === undefined || endedAt === undefined ? [] : [{ rows: read, ms: endedAt - startedAt }],
      )
      .sort((a, b) => b.rows - a.rows);
    if (largest !== undefined && largest.rows >= minSampleRows) return largest;
  }
  return undefined;
};

/** The site's speed relative to the reference measurement. */
const shareOf = ({ rows, ms }: Copied): number => rows / measured.upsert / (Math.max(1, ms) / 1_000);

/** A throttle is a ceiling on what is read of the source. Verifying reads the target, unless rows differ. */
export const paceOf = ({ throttle, verify }: Pick<Plan, 'throttle' | 'verify'>, copied?: Copied): Pace => {
  const share = copied === undefined ? 1 : shareOf(copied);
  // With hours, the limit holds only outside them: nobody knows yet when the load runs.
  const limit = throttle?.hours ? undefined : throttle?.rowsPerSecond;
  const under = (rate: number) => Math.min(rate, limit ?? rate);
  return {
    copy: under(measured.copy * share),
    upsert: under(measured.upsert * share),
    verify: verify.level === 'L0' ? Number.POSITIVE_INFINITY : measured.verify * share,
    count: measured.count * share,
  };
};

/** Connecting, planning chunks, the last commit: what even an empty table takes. */
const overheadMs = 500;

export const loadMs = (rows: number, mode: 'copy' | 'upsert', pace: Pace): number =>
  Math.ceil(overheadMs + (rows / pace[mode]) * 1_000 + (rows / pace.verify) * 1_000);
