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

export type LoopOptions<S, E> = {
  apply: (state: S, event: E | FlushEvent | { type: 'deadline' }, now: number) => S;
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

export type Work<S, E> = {
  /** Starts the work that is due. `isContinuingAsNew`: the run is about to continue as new, so nothing more may start. */
  startDue: (isContinuingAsNew: boolean) => void;
  idle: () => boolean;
  isEnded: (state: S) => boolean;
  /** Postpones continue-as-new, for a short stretch in which its delay would matter. */
  isUrgent?: (state: S) => boolean;
  /** Computes what must be known before the next write. Returns undefined if nothing is needed. */
  plan?: (state: S) => Promise<E> | undefined;
  /** Writes the record and its events. Must be idempotent. */
  project: (state: S) => Promise<unknown>;
};

/** The part of a loop that message handlers use. */
export type LoopState<S, E> = { state: () => S; dispatch: (event: E) => void };

export const eventLoop = <S extends Flushed<string>, E>(
  initial: S,
  {
    apply,
    nextDeadline,
    details,
    attributes,
    name,
    historyLimit,
    keepsTimer = false,
    attributesEveryMs = 0,
  }: LoopOptions<S, E>,
) => {
  let state = initial;
  let hasChanged = true;
  const dispatch = (event: E | FlushEvent | { type: 'deadline' }): void => {
    state = withCommandId(state, apply(state, event, Date.now()));
    hasChanged = true;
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
        hasChanged = true;
      });
  };

  /** The search attributes last written. `next` is written once the interval has passed or the run has ended. */
  const indexed: { text: string; at: number; next?: SearchAttributes } = { text: '', at: 0 };
  const mayIndexAt = (): number => indexed.at + attributesEveryMs;
  const writeAttributes = (): void => {
    if (!indexed.next) return;
    upsertSearchAttributes(indexed.next);
    Object.assign(indexed, { text: JSON.stringify(indexed.next), at: Date.now() });
    delete indexed.next;
  };

  /** The state that the current details are up to date for. */
  let described = state;
  const flush = async (project: Work<S, E>['project']): Promise<void> => {
    dispatch({ type: 'flushing' });
    const written = state;
    setCurrentDetails(details(written, Date.now()));
    const next = attributes(written);
    if (JSON.stringify(next) === indexed.text) delete indexed.next;
    else indexed.next = next;
    if (Date.now() >= mayIndexAt()) writeAttributes();
    await project(written);
    const isUnchanged = state === written;
    dispatch({ type: 'flushed', seq: written.record.seq });
    if (isUnchanged) described = state;
  };

  /** Returns `ended`, or `history-full` if the run must continue as new. */
  const runLoop = async ({
    startDue,
    idle,
    isEnded,
    isUrgent,
    plan,
    project,
  }: Work<S, E>): Promise<'ended' | 'history-full'> => {
    const isHistoryFull = (): boolean => {
      const { historyLength, continueAsNewSuggested } = workflowInfo();
      return (continueAsNewSuggested || historyLength >= historyLimit) && !isUrgent?.(state);
    };
    const mayContinueAsNew = (): boolean => isHistoryFull() && idle() && allHandlersFinished();
    const mayEnd = (): boolean => isEnded(state) && idle() && allHandlersFinished();
    const nextDue = (): Deadline | undefined => {
      const due = nextDeadline(state, Date.now());
      if (!indexed.next || (due && due.at <= mayIndexAt())) return due;
      return { at: mayIndexAt(), label: 'search attributes' };
    };
    setCurrentDetails(details(state, Date.now()));
    for (;;) {
      hasChanged = false;
      const due = nextDeadline(state, Date.now());
      if (due && due.at <= Date.now()) dispatch({ type: 'deadline' });
      startDue(isHistoryFull());
      if (Date.now() >= mayIndexAt()) writeAttributes();
      const planning = plan?.(state);
      if (planning) dispatch(await planning);
      else if (state.events.length > 0 || state.reflush) await flush(project);
      else if (mayEnd() || mayContinueAsNew()) {
        writeAttributes();
        // The state may have changed since the last flush, and a closed run shows these details for good.
        setCurrentDetails(details(state, Date.now()));
        return mayEnd() ? 'ended' : 'history-full';
      } else {
        // Some events change the details without a flush.
        if (described !== state) setCurrentDetails(details(state, Date.now()));
        described = state;
        const woken = (): boolean => hasChanged || mayContinueAsNew() || mayEnd();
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
    dispatch,
    /** Wakes the loop although the state has not changed. */
    wake: (): void => {
      hasChanged = true;
    },
    runLoop,
  };
};
