import type { Store } from '@perennial/features/store';
import type { Logger } from '@perennial/service-kit/logger';
import type { ActivityInterceptorsFactory } from '@temporalio/worker';

const everyMs = 10_000;

/**
 * Tells the dead-man's switch that workflows make progress. The first attempt of an activity proves that Temporal has
 * just run a workflow task. Without other work, `periodic-work` causes one every 15 s.
 */
export const markActive = (health: Store['health'], logger: Logger): ActivityInterceptorsFactory => {
  let markedAt = Number.NEGATIVE_INFINITY;
  return ({ info }) => {
    if (info.attempt === 1 && performance.now() - markedAt >= everyMs) {
      markedAt = performance.now();
      health
        .markActive('worker')
        .catch((err: unknown) => logger.warn({ err }, 'failed to record that the worker is active'));
    }
    return {};
  };
};
