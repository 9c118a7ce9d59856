import type { ContractTerms } from '@perennial/domain/contract/rules';
import type { Store } from '../../store.ts';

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
