import { randomUUID } from 'node:crypto';
import type { ApprovalCommand } from '@perennial/definitions/platform/approval/contract';
import { DomainError } from '@perennial/domain/errors';
import { isClosed } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import { rolesOf, type Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { ApprovalDeps, IntakeDeps } from '../../../api-deps.ts';
import { workflowMissing } from '../../flow/once-started.ts';
import { nameOf } from '../../people/actions/name-of.ts';
import { approvalDeps } from './find.ts';

/** Sends one update. Temporal reports a lost workflow like one that has ended; the store tells them apart. */
export const updateApproval = async (
  deps: IntakeDeps,
  scope: Scope,
  { no, workflow }: ApprovalRecord,
  update: Omit<Parameters<ApprovalDeps['command']>[0], 'workflowId'>,
): Promise<void> => {
  const starting = await deps.store.starts.pending(workflow.id);
  try {
    await approvalDeps(deps).command({ ...update, workflowId: workflow.id });
  } catch (e) {
    const saysClosed = e instanceof DomainError && e.details.errors?.[0]?.code === 'state.closed';
    const stored = saysClosed ? await deps.store.approvals.get(scope, no) : undefined;
    if (!stored || isClosed(stored) || stored.state === 'rejected' || stored.state === 'expired') throw e;
    if (!starting) throw workflowMissing('approval', workflow.id);
    throw new DomainError('flow.unavailable', msg('approval.starting'), { retryAfterS: 2 });
  }
};

/** Gives an approval's workflow a command of this person; the answer is the record as the store has it then. */
export const giveApproval = async (
  deps: IntakeDeps,
  scope: Scope,
  record: ApprovalRecord,
  what: Pick<ApprovalCommand, 'name' | 'body'>,
  { key, receivedAt }: { key: string | undefined; receivedAt: number },
): Promise<void> => {
  const { actor, requestId } = scope;
  const id = `${what.name}:${actor.id}:${key ?? randomUUID()}`;
  const name = await nameOf(deps.store, scope, actor.id);
  const argument = {
    ...what,
    id,
    actor: { ...actor, name, roles: rolesOf(actor) },
    receivedAt,
    requestId,
    target: identityOf(record),
  };
  await updateApproval(deps, scope, record, { name: what.name, id, argument });
};
