/** What the tests of all kinds of channel share. */

import { setTimeout as wait } from 'node:timers/promises';
import { backOffMs } from '@perennial/domain/time/back-off';
import { CodedError } from '@perennial/messages/coded-error';
import type { IntakeDeps } from '../../../api-deps.ts';

/** Nothing failed, but the test could not show that the channel works. The channel's health is left as it is. */
export class Inconclusive extends CodedError {}

/** Repeats `check` while it is inconclusive, until the time for a test is up. */
export const untilConclusive = async (
  { channelTestMs = 25_000 }: Pick<IntakeDeps, 'channelTestMs'>,
  check: () => Promise<void>,
): Promise<void> => {
  const deadline = performance.now() + channelTestMs;
  for (let polls = 0; ; polls += 1) {
    const pauseMs = backOffMs(polls, { firstMs: 100, maxMs: 2_000 });
    try {
      return await check();
    } catch (error) {
      if (!(error instanceof Inconclusive) || performance.now() + pauseMs > deadline) throw error;
    }
    await wait(pauseMs);
  }
};
