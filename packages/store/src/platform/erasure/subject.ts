import type { Subject } from '@perennial/domain/platform/erasure/identity';
import { pseudonymPrefix } from '@perennial/domain/platform/erasure/rules';
import { type Identifiers, outside, termsOf } from '@perennial/domain/platform/erasure/terms';
import type { Collections } from '../../core/collections.ts';
import { sha256 } from '../../core/hash.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';
import { contactSignInId } from '../identity/clerks.ts';
import type { ErasureRow } from './row.ts';

/** The millisecond of the request salts the code, and 32 bits are too few to confirm a guess of both. */
export const pseudonymOf = ({ person, asked }: Pick<ErasureRow, 'person' | 'asked'>): string =>
  pseudonymPrefix + sha256(`${asked.at}/${person}`).slice(0, 8);

type Confirmed = ErasureRow & { identifiers: Identifiers; ownAddresses: Identifiers };

export const subjectOf = async (rows: Collections, session: Session, row: Confirmed): Promise<Subject> => {
  const { tenant, person, identifiers, ownAddresses, tickets } = row;
  const pseudonym = pseudonymOf(row);
  const own = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) }, { session });
  const customer = own?.customer;
  const signInIds = ownAddresses.emails.map((email) => contactSignInId(tenant, customer ?? '', email));
  return {
    person,
    actorIds: [person, ...signInIds],
    customer,
    pseudonym,
    terms: outside(pseudonym, termsOf(identifiers, [pseudonym, person])),
    ownAddresses: termsOf(ownAddresses),
    tickets: new Set(tickets),
  };
};
