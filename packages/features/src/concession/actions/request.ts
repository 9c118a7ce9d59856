import type { Scope } from '@perennial/domain/scope/rules';
import type { ConcessionDraft } from '@perennial/store/concession/port';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import type { UseCaseDeps } from '../../deps.ts';
import { nameOf } from '../../people/actions/name-of.ts';

/** Asks the customer's owner to sign a change, and returns the approval's number. */
export const requestConcession = async (
  { store, wake }: Pick<UseCaseDeps, 'store' | 'wake'>,
  scope: Scope,
  draft: ConcessionDraft,
): Promise<string> => {
  const { id } = scope.actor;
  // An author cannot sign, so a key in the owner's name must not make the owner the author.
  const key = scope.customer === undefined ? undefined : scope.key;
  const approval = await store.concessions.request(scope, draft, {
    author: key ? { id: key.id, name: key.name } : { id, name: await nameOf(store, scope, id) },
    workflowIdOf: (no) => approvalWorkflowId(scope.tenant, no),
  });
  wake();
  return approval;
};
