/**
 * The worker waits for the store wherever it needs a key, at its start and later: a workflow task that fails for want of
 * one is tried again by Temporal, but from the second time on only after 10 s, then 15, 20, 30, and so on.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { DomainError } from '@perennial/domain/errors';
import type { Store } from '@perennial/features/store';
import type { Logger } from '@perennial/service-kit/logger';
import { isOutage } from '@perennial/store/core/outage';
import type { KeyRing } from '@perennial/temporal/codec/keys';

const isAway = (e: unknown): boolean =>
  isOutage(e) || (e instanceof DomainError && e.code === 'store.unavailable');

/** Asks again for as long as the store is away; `first` has been asked already. */
const untilBack = async <T>(
  first: Promise<T>,
  ask: () => T | Promise<T>,
  pauseMs: number,
  tell: (err: unknown) => void = () => undefined,
): Promise<T> => {
  for (let answer: T | Promise<T> = first; ; answer = ask())
    try {
      return await answer;
    } catch (err) {
      if (!isAway(err)) throw err;
      tell(err);
      await wait(pauseMs);
    }
};

export const loadKeys = (
  { preload }: Pick<Store['dataKeys'], 'preload'>,
  logger: Pick<Logger, 'warn'>,
  pauseMs = 500,
): Promise<void> =>
  untilBack(preload(), preload, pauseMs, (err) =>
    logger.warn({ err }, 'failed to load the payload keys: the store is unavailable; will retry'),
  );

/** Keys at hand are answered at once, as before. */
export const patientRing = (ring: KeyRing, pauseMs = 250): KeyRing => {
  const patiently = <T>(ask: () => T | Promise<T>): T | Promise<T> => {
    const held = ask();
    return held instanceof Promise ? untilBack(held, ask, pauseMs) : held;
  };
  return {
    active: (tenant) => patiently(() => ring.active(tenant)),
    find: (id) => patiently(() => ring.find(id)),
  };
};
