/** Holds a ticket's state inside its workflow, and wakes the main loop when something changes. */

import type { Handover } from '@perennial/domain/desk/ticket/commands/rules';
import { withCommandId } from '../../../platform/flow/command-ids.ts';
import type { Projection } from '../activities.ts';
import { apply } from '../apply.ts';
import type { ReducerEvent, TicketState } from '../state.ts';

type Caller = { seq: number; handover: Handover | undefined; resolve: (projection?: Projection) => void };

/**
 * Uses plain promises in place of `condition()` and `Trigger`: the SDK re-evaluates every condition after each event, and
 * takes a stack trace for each promise.
 */
export class Machine {
  state: TicketState;
  /** Whether anything has happened since the loop's current iteration began. */
  changed = true;
  /** An error from outside the loop, which the loop rethrows. */
  failure: unknown;
  #resume = (): void => undefined;
  #callers: Caller[] = [];
  /** The last event that no command caused, such as a breach. Storing it must not depend on a caller. */
  #ownSeq = 0;

  constructor(state: TicketState) {
    this.state = state;
  }

  wake(): void {
    this.changed = true;
    this.#resume();
  }

  fail(error: unknown): void {
    this.failure = error;
    this.wake();
  }

  dispatch(event: ReducerEvent): void {
    const before = this.state.record.seq;
    this.state = withCommandId(this.state, apply(this.state, event, Date.now()));
    this.wake();
    const { flushedSeq, record } = this.state;
    if (record.seq > before && event.type !== 'command' && event.type !== 'planned')
      this.#ownSeq = record.seq;
    for (const { seq, resolve } of this.#callers) if (seq <= flushedSeq) resolve();
    this.#callers = this.#callers.filter(({ seq }) => seq > flushedSeq);
  }

  /** Resolves once the event `seq` is stored, or with the projection that the caller must store. */
  flushed(seq: number, handover?: Handover): Promise<Projection | undefined> {
    // A repeated command dispatches nothing, yet may wait for events that were handed over.
    if (this.state.handedOver) this.wake();
    return new Promise((resolve) => {
      this.#callers.push({ seq, handover, resolve });
    });
  }

  needsFlush(): boolean {
    return this.state.events.length > 0 || this.state.reflush || this.#callers.length > 0;
  }

  /** Gives the projection to the waiting callers, if each of them still has a recovery row. */
  tryHandOver(projection: Projection): boolean {
    const { reflush, flushedSeq, recoveredUntil = 0 } = this.state;
    if (reflush || projection.archive || this.#ownSeq > flushedSeq || this.#callers.length === 0)
      return false;
    const expiredUntil = Math.max(Date.now(), recoveredUntil);
    if (this.#callers.some(({ handover }) => !handover || handover.until <= expiredUntil)) return false;
    this.dispatch({ type: 'handedOver' });
    for (const { resolve } of this.#callers.splice(0)) resolve(projection);
    return true;
  }

  nextChange(): Promise<void> {
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }
}
