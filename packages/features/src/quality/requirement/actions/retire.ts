import { DomainError, invalidField } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { visibleRequirements } from '../queries/in-force.ts';
import type { Requirement } from '../records.ts';
import { admissionError } from '../rules/plan.ts';

/** Retires a requirement, or puts it back in force. Only its owner may: the vendor, or the customer. */
export const setRetired = async (
  store: Store,
  scope: Scope,
  { id, product, customer, spec }: Requirement,
  { isRetired, at, reason }: { isRetired: boolean; at: number; reason: string },
): Promise<Requirement | undefined> => {
  if (customer !== scope.customer)
    throw new DomainError('auth.forbidden', msg('requirement.customerDecides', { key: spec.key }));
  return store.changeRequirements(scope, product, async ({ requirements }) => {
    const stored = await visibleRequirements(store, vendorOf(scope), { product });
    const current = stored.find((one) => one.id === id);
    if (isRetired === (current?.retired !== undefined)) return current;
    return requirements.update(scope, id, (old) => {
      if (isRetired) return { record: { ...old, retired: { at, reason } }, action: 'retired', reason };
      const refusal = admissionError(
        old.spec,
        stored.flatMap((one) => (one.retired ? [] : one.spec)),
      );
      if (refusal) throw invalidField('/key', 'conflict', refusal);
      return { record: { ...old, retired: undefined }, action: 'reopened', reason };
    });
  });
};
