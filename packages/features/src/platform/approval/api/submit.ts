/** Stores a signature whose signer has been authenticated, and sends its id to the approval's workflow. */
import { randomUUID } from 'node:crypto';
import type { SignatureUpdate } from '@perennial/definitions/platform/approval/contract';
import { DomainError } from '@perennial/domain/errors';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import type { Challenge, Signature } from '@perennial/domain/platform/signature/rules';
import { rolesOf, type Scope } from '@perennial/domain/scope/rules';
import type { IntakeDeps } from '../../../api-deps.ts';
import { updateApproval } from './command.ts';
import { ruleError } from './find.ts';
import { gateOf } from './gates.ts';

/** The relay signals the workflow if it has not received the signature by then. */
const wakeUpAfterMs = 15_000;

/** False if the workflow is unavailable. The signature is kept, and the relay delivers it. */
const deliver = async (deps: IntakeDeps, wakeUpId: string, send: () => Promise<void>): Promise<boolean> => {
  try {
    await send();
  } catch (e) {
    if (e instanceof DomainError && e.code === 'flow.unavailable') return false;
    // After a refusal, the relay has nothing left to deliver.
    if (e instanceof DomainError && e.code === 'approval.refused') await deps.store.starts.done(wakeUpId);
    throw e;
  }
  await deps.store.starts.done(wakeUpId);
  return true;
};

type Answer = {
  name: SignatureUpdate;
  challenge: Challenge;
  proof: Pick<Signature, 'account' | 'assertion'>;
};

export const submitSignature = async (
  deps: IntakeDeps,
  scope: Scope,
  record: ApprovalRecord,
  { name, challenge: { hash, manifest }, proof }: Answer,
): Promise<{ id: string; isApplied: boolean }> => {
  const { requestId, actor } = scope;
  const id = randomUUID();
  const signedAt = deps.now();
  const target = identityOf(record);
  const made = await deps.store.signatures.make(
    scope,
    { id, hash, manifest, ...proof, roles: rolesOf(actor), signedAt, requestId },
    { workflowId: record.workflow.id, dueAt: signedAt + wakeUpAfterMs, target },
  );
  if ('refused' in made) throw ruleError(made.refused);
  const update = { name, id: `${name}:${id}`, argument: { signature: id, requestId, target } };
  const isApplied = await deliver(deps, made.wakeUpId, () => updateApproval(deps, scope, record, update));
  await gateOf(record.subject).afterSignature?.(deps, scope, record);
  return { id, isApplied };
};
