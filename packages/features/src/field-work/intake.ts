import { poll } from '@perennial/service-kit/poll';
import type { IntakeWork } from '../intake-work.ts';
import { resendFieldWork } from './api/send-commands.ts';

export const intakeWork: IntakeWork = {
  startLoop: (deps) =>
    poll({
      work: () => resendFieldWork(deps),
      intervalMs: 30_000,
      onError: (err) => deps.logger.warn({ err }, 'failed to read queued field work; will retry'),
    }),
};
