import type { Scope } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';

/** Asks the customer's owner to sign a change, and returns the approval's number. A repeat returns the pending one. */
export const requestConcession = async (
  { store }: Pick<UseCaseDeps, 'store'>,
  scope: Scope,
  draft: ConcessionDraft,
): Promise<string> => {
  const { id } = scope.actor;
  // An author cannot sign, so a key in the owner's name must not make the owner the author.
  const key = scope.customer === undefined ? undefined : scope.key;
  const author = key ? { id: key.id, name: key.name } : { id, name: await nameOf(store, scope, id) };
  const { approval, onCreated } = await store.concessions.draftRequest(scope, draft, author);
  const outcome = await requestSignature({ store }, scope, approval, { onCreated });
  if (outcome.kind === 'conflict') throw new Error(`Failed to request a signature for ${draft.about}`);
  return outcome.kind === 'open' ? outcome.no : outcome.record.no;
};
