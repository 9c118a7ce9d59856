import { isUnavailable as isDatabaseUnavailable } from '@perennial/connectors/database/is-unavailable';
import { DomainError } from '@perennial/domain/errors';
import type { StepDeps } from './deps.ts';
import { sleep } from './sleep.ts';

type Options = {
  patienceMs?: number;
  pauseMs?: number;
  /** Called before each retry. */
  away?: () => void;
  releaseSlot?: StepDeps['releaseSlot'];
};

const isUnavailable = (error: unknown): boolean =>
  isDatabaseUnavailable(error) || (error instanceof DomainError && error.code === 'store.unavailable');

/**
 * Retries `work` through a database or store outage of up to two minutes, so that a server restart does not
 * use up the step's few attempts. `work` calls `reached` once connected. Until then it gives up its slot
 * in the worker, or a few unreachable databases would stop every other migration.
 */
export const retryThroughOutage = async <T>(
  signal: AbortSignal,
  work: (reached: () => void) => Promise<T>,
  { patienceMs = 120_000, pauseMs = 1_000, away, releaseSlot }: Options = {},
): Promise<T> => {
  let outage: { since: number; retakeSlot: (() => void) | undefined } | undefined;
  const endOutage = (): void => {
    outage?.retakeSlot?.();
    outage = undefined;
  };
  try {
    for (;;)
      try {
        return await work(endOutage);
      } catch (error) {
        if (!isUnavailable(error) || signal.aborted) throw error;
        outage ??= { since: Date.now(), retakeSlot: releaseSlot?.() };
        if (Date.now() - outage.since >= patienceMs) throw error;
        away?.();
        await sleep(pauseMs, signal);
      }
  } finally {
    endOutage();
  }
};
