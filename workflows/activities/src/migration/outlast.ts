import { isAway as isDatabaseAway } from '@perennial/connectors/database/is-away';
import { DomainError } from '@perennial/domain/errors';
import { rest } from './rest.ts';

const usual = { patienceMs: 120_000, pauseMs: 1_000, away: (): void => undefined };

const isAway = (error: unknown): boolean =>
  isDatabaseAway(error) || (error instanceof DomainError && error.code === 'store.unavailable');

/**
 * Does the work again while a database or the store is away, for two minutes at a stretch. A step has few attempts before
 * people are asked, and a server that is started again is no reason to ask them. `work` says once it has reached them all;
 * `away` is called whenever it has not.
 */
export const outlast = async <T>(
  signal: AbortSignal,
  work: (reached: () => void) => Promise<T>,
  given: Partial<typeof usual> = {},
): Promise<T> => {
  const { patienceMs, pauseMs, away } = { ...usual, ...given };
  let since: number | undefined;
  for (;;)
    try {
      return await work(() => {
        since = undefined;
      });
    } catch (error) {
      since ??= Date.now();
      if (!isAway(error) || signal.aborted || Date.now() - since >= patienceMs) throw error;
      away();
      await rest(pauseMs, signal);
    }
};
