import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import { log } from '@temporalio/activity';
import { passed } from './step-result.ts';

/** A pause or an abort waits for a batch, and progress is shown when it ends. */
const maxMs = 10_000;

/** What became of one table: its counts; `alone` to have it handled by itself; `stop` to end the batch there. */
export type BatchResult = { counts?: RowCounts; alone?: true; stop?: true };

/** Handles tables in order, for some seconds. One that fails is repeated alone, where its error is shown to the user. */
export const eachOfBatch = async (
  tables: readonly string[],
  signal: AbortSignal,
  handle: (table: string) => Promise<BatchResult>,
): Promise<StepResult> => {
  const accounts: NonNullable<StepResult['accounts']> = [];
  const alone: string[] = [];
  const until = Date.now() + maxMs;
  for (const name of tables) {
    const result = await handle(name).catch((error: unknown): BatchResult => {
      if (signal.aborted || isUnavailable(error)) throw error;
      log.warn('table failed in a batch; it is repeated alone', { table: name });
      return { alone: true, stop: true };
    });
    if (result.counts) accounts.push({ name, ...result.counts });
    if (result.alone) alone.push(name);
    if (result.stop || Date.now() >= until) break;
  }
  return passed({ accounts, alone });
};
