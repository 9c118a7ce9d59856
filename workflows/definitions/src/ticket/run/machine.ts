/** Holds a ticket's state inside its workflow, and wakes the main loop when something changes. */
import { apply } from '../apply.ts';
import type { ReducerEvent, TicketState } from '../state.ts';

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
  #awaitingFlush: { seq: number; resolve: () => void }[] = [];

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
    this.state = apply(this.state, event, Date.now());
    this.wake();
    if (event.type !== 'flushed') return;
    for (const { seq, resolve } of this.#awaitingFlush) if (seq <= event.seq) resolve();
    this.#awaitingFlush = this.#awaitingFlush.filter(({ seq }) => seq > event.seq);
  }

  /** Resolves at the next flush that stores the event `seq`. */
  flushed(seq: number): Promise<void> {
    return new Promise((resolve) => {
      this.#awaitingFlush.push({ seq, resolve });
    });
  }

  nextChange(): Promise<void> {
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }
}
