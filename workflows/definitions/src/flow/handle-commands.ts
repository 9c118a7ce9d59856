/** Registers commands as updates. A validator rejects at once; the handler returns when the store has the result. */

import type { ErrorCode } from '@perennial/domain/errors';
import type { RecordIdentity, Targeted } from '@perennial/domain/flow/identity/rules';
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
  take: (command: C) => void;
  /** Why the command is not allowed now. */
  refusalOf: (state: S, command: C) => R | undefined;
  /** Details to append to the refusal's message. */
  whatOf?: (state: S, command: C, refusal: R) => Param | undefined;
  /** For commands that an activity must validate first: whether it has, and what it rejected. */
  judged?: { has: (command: C) => boolean; refused: (command: C) => { refusal: R; why: string } | undefined };
};

export const handleCommands = <S extends Written, C extends Targeted & { id: string }, R extends string>({
  names,
  code,
  refusals,
  state,
  take,
  refusalOf,
  whatOf,
  judged,
}: Commands<S, C, R>): void => {
  const refused = (refusal: R, detail?: Param): ApplicationFailure =>
    ruleFailure(
      code,
      refusal,
      detail === undefined
        ? refusals[refusal]
        : msg('run.refusedBecause', { refusal: refusals[refusal], detail }),
    );
  const mustAllow = (command: C): void => {
    const now = state();
    if (now === undefined) return;
    requireTarget(now.record, command);
    if (isApplied(now, command)) return;
    const refusal = refusalOf(now, command);
    if (refusal) throw refused(refusal, whatOf?.(now, command, refusal));
  };
  const read = (): S => {
    const now = state();
    if (now === undefined) throw new Error('a command was taken before there was a state');
    return now;
  };
  const answer = async (command: C): Promise<{ seq: number; rev: number; state: S['record']['state'] }> => {
    // Waits only if needed: in recorded histories a command is applied without an intermediate await.
    if (state() === undefined) await condition(() => state() !== undefined);
    // Two commands may pass validation before either is applied.
    mustAllow(command);
    if (!isApplied(read(), command)) take(command);
    if (judged) await condition(() => judged.has(command));
    const { seq } = read().record;
    await condition(() => read().flushedSeq >= seq);
    const unfit = judged?.refused(command);
    if (unfit) throw refused(unfit.refusal, unfit.why);
    const { record } = read();
    return { seq, rev: record.rev, state: record.state };
  };
  for (const name of names)
    setHandler(
      defineUpdate<Awaited<ReturnType<typeof answer>>, [C]>(name),
      // A cancelled run still takes commands, because its rollback may need a person.
      (command) => CancellationScope.nonCancellable(() => answer(command)),
      { validator: mustAllow },
    );
};
