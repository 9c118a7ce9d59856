import { poll } from '@perennial/service-kit/poll';
import type { IntakeWork } from '../intake-work.ts';
import { recordAgentResults } from './actions/results.ts';
import { listeningEveryMs } from './queries/runs.ts';

export const intakeWork: IntakeWork = {
  onCheckResults: recordAgentResults,
  startLoop: ({ store, logger }) =>
    poll({
      work: () => store.monitors.noteListening().then(() => false),
      intervalMs: listeningEveryMs,
      onError: (err) => logger.warn({ err }, 'failed to record that heartbeats can be received; will retry'),
    }),
};
