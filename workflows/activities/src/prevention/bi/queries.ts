import type { QueryActivities } from '@perennial/definitions/prevention/bi/contract';
import type { RunQueries } from '@perennial/domain/prevention/probe/batch';
import { Context } from '@temporalio/activity';

/** Another worker may get the activity, and never collect them. */
const keptMs = 30_000;

const currentRun = (): string | undefined => Context.current().info.workflowExecution?.runId;

export const queryActivities = (run: RunQueries, runId = currentRun): QueryActivities => {
  const started = new Map<string | undefined, ReturnType<RunQueries>>();
  return {
    async startQueries(batch, waitMs) {
      const [id, results, late] = [runId(), run(batch), Promise.withResolvers<null>()];
      const timer = setTimeout(late.resolve, waitMs, null);
      const quick = await Promise.race([results, late.promise]).finally(() => clearTimeout(timer));
      if (quick) return quick;
      started.set(id, results);
      setTimeout(() => started.delete(id), keptMs).unref();
      return null;
    },
    runQueries: (batch) => started.get(runId()) ?? run(batch),
  };
};
