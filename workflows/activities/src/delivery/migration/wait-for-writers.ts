import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { asEvidence, type Message, msg } from '@perennial/messages/message';
import { passed, stepResultOf } from './step-result.ts';

/** How long transactions that were under way may take to end. */
const patienceMs = 60_000;
const pollMs = 200;

/** Waits for writers to finish, and lists any that remain after a minute. `where` names the system. */
export const waitForWriters = async (
  where: Message,
  writersNow: () => Promise<string[]>,
  signal: AbortSignal,
): Promise<StepResult> => {
  const until = Date.now() + patienceMs;
  for (;;) {
    signal.throwIfAborted();
    const writers = await writersNow();
    if (writers.length === 0) return passed();
    if (Date.now() > until)
      return stepResultOf([
        {
          level: 'L3',
          id: 'barrier',
          verdict: 'failed',
          ...asEvidence(msg('run.writers', { where, sessions: writers.slice(0, 10) })),
        },
      ]);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
};
