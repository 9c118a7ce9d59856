import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import type { AnnualReview } from '../rules.ts';

/** A renewal offer is frozen with its report, so it lacks the amendments made since. */
export const isAmendedSince = async (
  { contracts }: Pick<Store, 'contracts'>,
  scope: Scope,
  { contract, openedAt }: AnnualReview,
): Promise<boolean> =>
  (await contracts.versions(vendorOf(scope), contract)).some(({ createdAt }) => createdAt > openedAt);
