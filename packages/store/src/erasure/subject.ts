import type { Subject } from '@perennial/domain/erasure/identity';
import { pseudonymOf } from '@perennial/domain/erasure/rules';
import { type Identifiers, outside, termsOf } from '@perennial/domain/erasure/terms';
import type { Collections } from '../core/collections.ts';
import type { Session } from '../core/transaction.ts';
import { registerKey } from '../register/references.ts';

type Erased = { tenant: string; person: string; identifiers: Identifiers; ownAddresses: Identifiers };

export const subjectOf = async (
  rows: Collections,
  session: Session,
  { tenant, person, identifiers, ownAddresses }: Erased,
): Promise<Subject> => {
  const pseudonym = pseudonymOf(person);
  const own = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) }, { session });
  return {
    person,
    customer: own?.customer,
    pseudonym,
    terms: outside(pseudonym, termsOf(identifiers, [pseudonym, person])),
    ownAddresses: termsOf(ownAddresses),
  };
};
