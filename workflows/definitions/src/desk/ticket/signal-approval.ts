/** Queues signals to a ticket's approval. The workflow sends them, and the approval ignores repeats. */
import { type Actor, systemActor } from '@perennial/domain/scope/rules';
import type { ApprovalCommand } from '../../platform/approval/contract.ts';
import type { Draft } from './draft.ts';

type Signal = Extract<ApprovalCommand, { name: 'begin-execution' | 'withdraw' }>;

const queueSignal = (
  draft: Draft,
  no: string,
  what: Pick<Signal, 'name' | 'body'> & { by: Actor; at: number },
): void => {
  const { wanted, record } = draft.state;
  const { name, body, by: actor, at } = what;
  const command = {
    id: `${no}/${name}`,
    actor,
    receivedAt: at,
    requestId: draft.requestId ?? record.no,
    name,
    body,
  } as Signal;
  wanted.tell = [...(wanted.tell ?? []), { no, command }];
};

export const withdraw = (draft: Draft, no: string, reason: string, at: number): void =>
  queueSignal(draft, no, { name: 'withdraw', body: { reason }, by: draft.actor, at });

/** The first check of an approved fix begins its execution. After that, no signature can be revoked. */
export const beginExecution = (draft: Draft, by: Actor, at: number): void => {
  const approval = draft.state.record.fix?.approval;
  if (!approval || approval.begun) return;
  approval.begun = true;
  const executor = { id: by.id, name: by.name ?? (by.id === systemActor.id ? 'Perennial' : by.id) };
  queueSignal(draft, approval.no, { name: 'begin-execution', body: { executor }, by, at });
};
