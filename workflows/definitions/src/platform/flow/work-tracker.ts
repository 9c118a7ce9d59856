/** Keeps running work in step with the state: starts what is missing and cancels what is no longer wanted. */

import type { Coded } from '@perennial/messages/plain';
import { CancellationScope, isCancellation } from '@temporalio/workflow';
import { failureOf } from './reason.ts';
import { awaitRestoreConfirmation, heldRunOf } from './restore-hold.ts';

export type Answered<A> =
  { type: 'answered'; key: string; answer: A } | ({ type: 'failed'; key: string } & Coded<'reason'>);

export const workTracker = <W extends { key: string }, A>(
  run: (work: W) => Promise<A>,
  dispatch: (event: Answered<A>) => void,
  /** Returns the answer that a failure carries, if any. */
  answerIn?: (error: unknown) => A | undefined,
) => {
  const running = new Map<string, CancellationScope>();

  const start = (work: W): void => {
    const { key } = work;
    const scope = new CancellationScope();
    running.set(key, scope);
    const finish = (event: Answered<A>): void => {
      // It was cancelled meanwhile, and another task may be running under the same key.
      if (running.get(key) !== scope) return;
      running.delete(key);
      dispatch(event);
    };
    const attempt = (call: () => Promise<A>): void =>
      void scope.run(call).then(
        (answer) => finish({ type: 'answered', key, answer }),
        (e: unknown) => {
          const held = running.get(key) === scope ? heldRunOf(e) : undefined;
          const answer = answerIn?.(e);
          if (answer) finish({ type: 'answered', key, answer });
          // The step was not attempted, so it has not failed.
          else if (held) attempt(() => awaitRestoreConfirmation(held).then(() => run(work)));
          else if (!isCancellation(e) || running.has(key)) finish({ type: 'failed', key, ...failureOf(e) });
        },
      );
    attempt(() => run(work));
  };

  return {
    /** Cancels the running work that is not `wanted`, and starts the rest. */
    reconcile: (wanted: readonly W[], mayBegin: boolean): void => {
      for (const [key, scope] of running) {
        if (wanted.some((w) => w.key === key)) continue;
        running.delete(key);
        scope.cancel();
      }
      for (const work of mayBegin ? wanted : []) if (!running.has(work.key)) start(work);
    },
    idle: (): boolean => running.size === 0,
  };
};
