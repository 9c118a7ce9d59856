import type { ContractTerms } from '@perennial/domain/contracts/contract/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { refusedBy } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** In a small team, a fix that needs approval needs a signature, so that a colleague can approve the only lead's fix. */
export const withFixPolicy = async (
  store: Pick<Store, 'identity'>,
  tenant: string,
  terms: ContractTerms,
): Promise<ContractTerms> => {
  const { classes, types, policy } = terms.approval;
  if (policy !== undefined || classes.length + types.length === 0) return terms;
  const { smallTeam } = await store.identity.vendors.settings(tenant);
  return smallTeam ? { ...terms, approval: { classes, types, policy: 'fix' } } : terms;
};

/** For tickets that were opened before the preset was turned on. @throws DomainError `approval.refused` */
export const refuseOwnFix = async (
  store: Pick<Store, 'identity'>,
  { tenant, actor }: Scope,
  { fix }: TicketRecord,
): Promise<void> => {
  if (fix?.proposedBy === actor.id && (await store.identity.vendors.settings(tenant)).smallTeam)
    throw refusedBy('approval.refused', 'person.author', msg('vendor.ownFix'));
};
