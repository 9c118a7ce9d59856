import type { RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { Requirement } from '../records.ts';
import { byKey } from '../rules/key.ts';

type Requirements = Pick<Store, 'requirements'>;

/** A customer sees the vendor's records and its own. */
export const isVisibleTo = (scope: Pick<Scope, 'customer'>, { customer }: { customer?: string }): boolean =>
  scope.customer === undefined || customer === undefined || customer === scope.customer;

/** Includes retired ones. `filter` matches stored fields. */
export const visibleRequirements = async (
  store: Requirements,
  scope: Scope,
  filter: { 'product'?: string; 'spec.regulation'?: string },
): Promise<Requirement[]> => {
  const { items } = await store.requirements.list(vendorOf(scope), filter);
  return items.filter((one) => isVisibleTo(scope, one)).sort((a, b) => byKey(a.spec, b.spec));
};

/** The product's requirements and those of `customers`, in a stable order. They include probes, which customers must not see. */
export const requirementsInForce = async (
  store: Requirements,
  scope: Scope,
  product: string,
  customers: string[],
): Promise<RequirementSpec[]> =>
  (await visibleRequirements(store, scope, { product }))
    .filter(({ customer, retired }) => !retired && (customer === undefined || customers.includes(customer)))
    .map(({ spec }) => spec);
