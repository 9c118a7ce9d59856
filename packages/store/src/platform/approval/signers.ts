/** Applies the vendor's preset to approval policies, and checks that somebody can sign them. */
import { type Candidates, unfillableSeats } from '@perennial/domain/platform/approval/signers';
import { smallTeamPolicy, withSubstitutes } from '@perennial/domain/platform/approval/small-team';
import type { StoreContext } from '../../core/context.ts';
import { roleHolders } from '../identity/holders.ts';
import { readSettings } from '../vendor/read-settings.ts';
import type { SignerCheck } from './port.ts';

/** Reads the signers of the vendor and one customer. The result checks any number of policies without a query. */
export const signerCheck =
  ({ rows, now }: Pick<StoreContext, 'rows' | 'now'>) =>
  async (tenant: string, customer: string = ''): Promise<SignerCheck> => {
    const [{ smallTeam }, holders] = await Promise.all([
      readSettings(rows, tenant),
      roleHolders(rows, tenant, now(), customer),
    ]);
    return (standard, author) => {
      const candidates: Candidates = { holders, customer, excluded: [author, ...(standard.barred ?? [])] };
      const policy = smallTeam ? smallTeamPolicy(standard, candidates) : standard;
      const unfillable = unfillableSeats(policy, candidates);
      if (unfillable.length === 0) return { policy, unfillable };
      const seats = withSubstitutes(policy, candidates);
      const isFillable = unfillableSeats({ ...policy, seats }, candidates).length === 0;
      return { policy, unfillable, ...(isFillable && { alternative: seats }) };
    };
  };
