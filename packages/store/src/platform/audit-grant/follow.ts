/** Audit grants begin and end in the same transaction as the auditor's role or key. */
import { auditScopes, isInForce } from '@perennial/domain/platform/access/auditor';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { AuditGrantDraft } from './port.ts';
import { type AuditGrantRepository, auditGrantRepository } from './repository.ts';

const grantsIn = (context: StoreContext, session: Session): AuditGrantRepository =>
  auditGrantRepository({ ...context, transact: (work) => work(session) });

/** Returns the grants that were in force. `holder` is the id of a person, or of a key that names none. */
export const endAuditGrants = async (
  context: StoreContext,
  session: Session,
  scope: Scope,
  { holder, reason }: { holder: string; reason: string },
): Promise<AuditGrantDraft[]> => {
  const { rows, now } = context;
  const found = await rows.auditGrants.find({ tenant: scope.tenant, person: holder }, { session }).toArray();
  const held = found.map(({ grant }) => grant).filter((grant) => isInForce(grant, now()));
  for (const { id } of held) await grantsIn(context, session).revoke(scope, id, reason);
  return held;
};

/** Replaces the holder's grants, because a request reads under only one of them. */
export const setAuditPeriod = async (
  context: StoreContext,
  session: Session,
  scope: Scope,
  draft: Omit<AuditGrantDraft, 'scopes'>,
): Promise<void> => {
  await endAuditGrants(context, session, scope, { holder: draft.person, reason: draft.reason });
  await grantsIn(context, session).create(scope, { ...draft, scopes: auditScopes });
};

/** From a rotated key to its successor. */
export const moveAuditGrants = async (
  context: StoreContext,
  session: Session,
  scope: Scope,
  { from: holder, to: person, reason }: { from: string; to: string; reason: string },
): Promise<void> => {
  for (const { from, to, scopes, expiresAt } of await endAuditGrants(context, session, scope, {
    holder,
    reason,
  }))
    await grantsIn(context, session).create(scope, { person, from, to, scopes, reason, expiresAt });
};
