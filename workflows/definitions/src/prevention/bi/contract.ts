import type { QueryBatch, RunQueries } from '@perennial/domain/prevention/probe/batch';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';

export type QueryActivities = {
  /** Starts the queries, and returns null if they take longer than `waitMs`. */
  startQueries: (batch: QueryBatch, waitMs: number) => Promise<ProbeResult[] | null>;
  /** Awaits the queries if this process has started them, and runs them otherwise. */
  runQueries: RunQueries;
};
