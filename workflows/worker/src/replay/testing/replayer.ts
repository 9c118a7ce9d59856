import {
  DefaultLogger,
  makeTelemetryFilterString,
  type ReplayResult,
  Runtime,
  Worker,
} from '@temporalio/worker';
import { afterAll, beforeAll } from 'vitest';
import { bundleWorkflows } from '../../bundle.ts';
import { historyOf, type RecordedHistory } from './history-file.ts';

export type Replay = (history: RecordedHistory, workflowId?: string) => Promise<void>;

/**
 * Replays one history at a time, and rejects if it does not fit the code. The calling file's replays share a worker,
 * because starting one takes much longer than a replay.
 */
export const setUpReplays = (defaultId = 'replayed'): Replay => {
  let next: { history: unknown; workflowId: string };
  let results: AsyncIterableIterator<ReplayResult>;
  function* requested() {
    for (;;) yield next;
  }
  beforeAll(async () => {
    // The violations that tests provoke are thrown, so the log need not show them.
    const filter = makeTelemetryFilterString({ core: 'ERROR' });
    Runtime.install({ logger: new DefaultLogger('ERROR'), telemetryOptions: { logging: { filter } } });
    results = Worker.runReplayHistories({ workflowBundle: await bundleWorkflows() }, requested());
  });
  afterAll(() => results.return?.());
  return async (history, workflowId = defaultId) => {
    next = { history: historyOf(history), workflowId };
    const { done, value } = await results.next();
    if (done) throw new Error('the replay worker has stopped');
    if (value.error) throw value.error;
  };
};
