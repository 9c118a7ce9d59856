/**
 * The event loop of a long-running workflow: it handles deadlines, starts work, writes the read model and waits on one
 * shared timer. All work is derived from the state, so it resumes after continue-as-new.
 */

import {
  allHandlersFinished,
  CancellationScope,
  condition,
  isCancellation,
  type SearchAttributes,
  setCurrentDetails,
  sleep,
  upsertSearchAttributes,
  workflowInfo,
} from '@temporalio/workflow';
import { withCommandId } from './command-ids.ts';
import { timerOptions } from './deadline-name.ts';
import type { FlushEvent, Flushed } from './flush.ts';

type Deadline = { at: number; label: string };

export type LoopOptions<S, H> = {
  apply: (state: S, what: H | FlushEvent | { type: 'deadline' }, now: number) => S;
  nextDeadline: (state: S, now: number) => Deadline | undefined;
  details: (state: S, now: number) => string;
  attributes: (state: S) => SearchAttributes;
  /** The prefix of its timers' summaries. */
  name: string;
  /**
   * The run continues as new after this many history events, once no work is running. The server may suggest it
   * earlier.
   */
  historyLimit: number;
  /**
   * Keep a timer until it fires or an earlier deadline appears, so that postponed deadlines add no history events.
   * Firing early is harmless. By default each wait has its own timer.
   */
  keepsTimer?: boolean;
  /**
   * The minimum interval between search attribute updates, in ms. Each costs the server as much as an activity.
   * Default 0.
   */
  attributesEveryMs?: number;
};

export type Work<S, H> = {
  /** Starts the work that is due. `leaving`: the run is about to continue as new, so nothing more may start. */
  startDue: (leaving: boolean) => void;
  idle: () => boolean;
  isEnded: (state: S) => boolean;
  /** Postpones continue-as-new, for a short stretch in which its delay would matter. */
  isUrgent?: (state: S) => boolean;
  /** Computes what must be known before the next write. Returns undefined if nothing is needed. */
  plan?: (state: S) => Promise<H> | undefined;
  /** Writes the record and its events. Must be idempotent. */
  project: (state: S) => Promise<unknown>;
};

export const eventLoop = <S extends Flushed<string>, H>(
  begun: S,
  {
    apply,
    nextDeadline,
    details,
    attributes,
    name,
    historyLimit,
    keepsTimer = false,
    attributesEveryMs = 0,
  }: LoopOptions<S, H>,
) => {
  let state = begun;
  let dirty = true;
  const feed = (what: H | FlushEvent | { type: 'deadline' }): void => {
    state = withCommandId(state, apply(state, what, Date.now()));
    dirty = true;
  };

  let timer: { at: number; scope: CancellationScope } | undefined;
  const setTimer = ({ at, label }: Deadline): void => {
    if (timer && timer.at <= at) return;
    timer?.scope.cancel();
    const own = { at, scope: new CancellationScope() };
    timer = own;
    void own.scope
      .run(() => sleep(Math.max(1, at - Date.now()), timerOptions(name, label)))
      .catch((e: unknown) => {
        if (!isCancellation(e)) throw e;
      })
      .then(() => {
        if (timer !== own) return;
        timer = undefined;
        dirty = true;
      });
  };

  /** The search attributes last written. `next` is written once the interval has passed or the run has ended. */
  const found: { text: string; at: number; next?: SearchAttributes } = { text: '', at: 0 };
  const mayShowAt = (): number => found.at + attributesEveryMs;
  const show = (): void => {
    if (!found.next) return;
    upsertSearchAttributes(found.next);
    Object.assign(found, { text: JSON.stringify(found.next), at: Date.now() });
    delete found.next;
  };

  /** The state that the current details are up to date for. */
  let described = state;
  const flush = async (project: Work<S, H>['project']): Promise<void> => {
    feed({ type: 'flushing' });
    const written = state;
    setCurrentDetails(details(written, Date.now()));
    const next = attributes(written);
    if (JSON.stringify(next) === found.text) delete found.next;
    else found.next = next;
    if (Date.now() >= mayShowAt()) show();
    await project(written);
    const isUnchanged = state === written;
    feed({ type: 'flushed', seq: written.record.seq });
    if (isUnchanged) described = state;
  };

  /** Returns `ended`, or `full` if the run must continue as new. */
  const runLoop = async ({
    startDue,
    idle,
    isEnded,
    isUrgent,
    plan,
    project,
  }: Work<S, H>): Promise<'ended' | 'full'> => {
    const isFull = (): boolean => {
      const { historyLength, continueAsNewSuggested } = workflowInfo();
      return (continueAsNewSuggested || historyLength >= historyLimit) && !isUrgent?.(state);
    };
    const mayContinueAsNew = (): boolean => isFull() && idle() && allHandlersFinished();
    const mayEnd = (): boolean => isEnded(state) && idle() && allHandlersFinished();
    const nextDue = (): Deadline | undefined => {
      const due = nextDeadline(state, Date.now());
      if (!found.next || (due && due.at <= mayShowAt())) return due;
      return { at: mayShowAt(), label: 'search attributes' };
    };
    setCurrentDetails(details(state, Date.now()));
    for (;;) {
      dirty = false;
      const due = nextDeadline(state, Date.now());
      if (due && due.at <= Date.now()) feed({ type: 'deadline' });
      startDue(isFull());
      if (Date.now() >= mayShowAt()) show();
      const planning = plan?.(state);
      if (planning) feed(await planning);
      else if (state.events.length > 0 || state.reflush) await flush(project);
      else if (mayEnd() || mayContinueAsNew()) {
        show();
        // The state may have changed since the last flush, and a closed run shows these details for good.
        setCurrentDetails(details(state, Date.now()));
        return mayEnd() ? 'ended' : 'full';
      } else {
        // Some events change the details without a flush.
        if (described !== state) setCurrentDetails(details(state, Date.now()));
        described = state;
        const woken = (): boolean => dirty || mayContinueAsNew() || mayEnd();
        const next = nextDue();
        if (next && keepsTimer) setTimer(next);
        if (next && !keepsTimer)
          await condition(woken, Math.max(1, next.at - Date.now()), timerOptions(name, next.label));
        else await condition(woken);
      }
    }
  };
  return {
    state: (): S => state,
    feed,
    /** Wakes the loop although the state has not changed. */
    wake: (): void => {
      dirty = true;
    },
    runLoop,
  };
};
