import { isCustomerRole, rolesOf } from '@perennial/domain/scope/rules';
import { entryOf, type Work } from '@perennial/feature-kit/record/entry';
import type { Hooks } from '../../hooks.ts';
import { requirementsInForce } from '../requirement/queries/in-force.ts';
import { revalidation } from './records.ts';
import { mayActAs } from './rules/tests.ts';

/** A test belongs to a role, which a record's `tasks` cannot name. */
const work: Hooks['work'] = async ({ store, scope, locale, customer }) =>
  (await store.revalidations.withTasks(scope, customer)).flatMap((record) => {
    const entry = entryOf(revalidation, record, scope, locale);
    if (!entry || record.state !== 'open') return [];
    const isCustomer = rolesOf(scope.actor).some(isCustomerRole);
    return [...Map.groupBy(record.progress?.waitingFor ?? [], isCustomerRole)].map(
      ([isForCustomer, roles]): Work => ({
        ...entry,
        action: 'verify',
        part: isForCustomer ? 'customer' : 'vendor',
        isForCustomer,
        isMine: isCustomer === isForCustomer && roles.some((role) => mayActAs(scope.actor, role)),
      }),
    );
  });

export const hooks: Hooks = { work, requirementsOf: requirementsInForce };
