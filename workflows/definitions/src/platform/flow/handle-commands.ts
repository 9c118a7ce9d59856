/** Registers commands as updates. A validator rejects at once; the handler returns when the store has the result. */

import type { ErrorCode } from '@perennial/domain/errors';
import type { RecordIdentity, Targeted } from '@perennial/domain/platform/flow/identity/rules';
import { type Message, msg, type Param } from '@perennial/messages/plain';
import {
  type ApplicationFailure,
  CancellationScope,
  condition,
  defineUpdate,
  setHandler,
} from '@temporalio/workflow';
import { type Commanded, isApplied } from './command-ids.ts';
import { ruleFailure } from './refusal.ts';
import { requireTarget } from './require-target.ts';

type Written = Commanded & {
  record: RecordIdentity & { seq: number; rev: number; state: string };
  flushedSeq: number;
};

export type Commands<S, C, R extends string> = {
  names: readonly string[];
  code: ErrorCode;
  refusals: Readonly<Record<R, Message>>;
  /** Undefined while the state is loading. Commands wait until then and are validated afterwards. */
  state: () => S | undefined;
  dispatch: (command: C) => void;
  /** Why the command is not allowed now. */
  refusalOf: (state: S, command: C) => R | undefined;
  /** Details to append to the refusal's message. */
  refusalDetail?: (state: S, command: C, refusal: R) => Param | undefined;
  /** For commands that an activity must validate first: whether it has, and what it rejected. */
  activityValidation?: {
    isDone: (command: C) => boolean;
    refused: (command: C) => { refusal: R; why: string } | undefined;
  };
};

export const handleCommands = <S extends Written, C extends Targeted & { id: string }, R extends string>({
  names,
  code,
  refusals,
  state,
  dispatch,
  refusalOf,
  refusalDetail,
  activityValidation,
}: Commands<S, C, R>): void => {
  const refused = (refusal: R, detail?: Param): ApplicationFailure =>
    ruleFailure(
      code,
      refusal,
      detail === undefined
        ? refusals[refusal]
        : msg('run.refusedBecause', { refusal: refusals[refusal], detail }),
    );
  const validate = (command: C): void => {
    const current = state();
    if (current === undefined) return;
    requireTarget(current.record, command);
    if (isApplied(current, command)) return;
    const refusal = refusalOf(current, command);
    if (refusal) throw refused(refusal, refusalDetail?.(current, command, refusal));
  };
  const loadedState = (): S => {
    const current = state();
    if (current === undefined) throw new Error('a command was applied before the state was loaded');
    return current;
  };
  const handleUpdate = async (
    command: C,
  ): Promise<{ seq: number; rev: number; state: S['record']['state'] }> => {
    // Waits only if needed: in recorded histories a command is applied without an intermediate await.
    if (state() === undefined) await condition(() => state() !== undefined);
    // Two commands may pass validation before either is applied.
    validate(command);
    if (!isApplied(loadedState(), command)) dispatch(command);
    if (activityValidation) await condition(() => activityValidation.isDone(command));
    const { seq } = loadedState().record;
    await condition(() => loadedState().flushedSeq >= seq);
    const rejection = activityValidation?.refused(command);
    if (rejection) throw refused(rejection.refusal, rejection.why);
    const { record } = loadedState();
    return { seq, rev: record.rev, state: record.state };
  };
  for (const name of names)
    setHandler(
      defineUpdate<Awaited<ReturnType<typeof handleUpdate>>, [C]>(name),
      // A cancelled run still takes commands, because its rollback may need a person.
      (command) => CancellationScope.nonCancellable(() => handleUpdate(command)),
      { validator: validate },
    );
};
