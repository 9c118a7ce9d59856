import type { ApprovalRecord } from '@perennial/domain/approval/rules';
import { revisionSubject } from '@perennial/domain/document/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { vendorOf } from '@perennial/store/training/facts';
import { followDocument } from '@perennial/use-cases/document/follow';
import type { IntakeDeps } from '../../deps.ts';
import { distribute } from '../training/index.ts';

/** Moves a document on as soon as it is signed. The signature stands if this fails, and the background job retries. */
export const afterSignature = async (
  deps: IntakeDeps,
  scope: Scope,
  { subject }: ApprovalRecord,
): Promise<void> => {
  if (subject.type !== revisionSubject) return;
  try {
    const document = await deps.store.documents.get(vendorOf(scope), subject.id);
    if (document) await followDocument(deps, scope, document);
    await distribute(deps, scope, subject.id);
  } catch (err) {
    deps.logger.warn({ err, document: subject.id }, 'failed to update the signed document; will retry');
  }
};
