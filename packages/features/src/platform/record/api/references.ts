import { invalidField, notFound } from '@perennial/domain/errors';
import type { RecordType } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { findPerson } from '../../people/actions/name-of.ts';

/** Checks that what the given fields refer to exists. Returns the customer that they assign the record to, if any. */
export const checkReferences = async (
  store: Store,
  scope: Scope,
  { fields }: RecordType,
  values: Record<string, unknown>,
): Promise<{ customer?: string }> => {
  let { customer } = scope;
  for (const [name, { kind }] of Object.entries(fields)) {
    const id = values[name];
    if (typeof id !== 'string') continue;
    if (kind === 'person' && !(await findPerson(store, scope, id)))
      throw invalidField(`/${name}`, 'unknown', msg('person.notFound', { person: id }));
    if (kind === 'customer') {
      if ((scope.customer ?? id) !== id || !(await store.registers.get(scope, 'customers', id)))
        throw invalidField(
          `/${name}`,
          'unknown',
          msg('register.unknownReference', { id, register: 'customers' }),
        );
      customer = id;
    }
    if (kind === 'contract') {
      const contract = await store.contracts.get(scope, id);
      if (!contract) throw notFound(msg('contract.notFound', { contract: id }));
      customer = contract.customer;
    }
  }
  return customer === undefined ? {} : { customer };
};
