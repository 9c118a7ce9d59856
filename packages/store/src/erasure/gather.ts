/** By what a person is known, now and before: gathered while it still stands somewhere. */

import { isOneOf } from '@perennial/domain/erasure/identity';
import { erasedText, pseudonymOf } from '@perennial/domain/erasure/rules';
import { type Identifiers, termsOf } from '@perennial/domain/erasure/terms';
import { memberOf } from '@perennial/domain/input/salvage';
import { registers } from '@perennial/domain/register/schema';
import type { Collections } from '../core/collections.ts';
import type { Session } from '../core/transaction.ts';
import { registerKey } from '../register/references.ts';
import type { ErasureRow } from './row.ts';
import { textsOfStream } from './values.ts';

type Gathered = Pick<ErasureRow, 'streams' | 'ownAddresses'> & { identifiers: Identifiers };

const fieldOf: Readonly<Record<string, keyof Identifiers>> = {
  name: 'names',
  email: 'emails',
  phone: 'phones',
  wecom: 'handles',
};

const unique = (texts: (string | undefined)[], person: string): string[] =>
  [
    ...new Set(texts.filter((text) => text !== undefined && text !== person && text !== pseudonymOf(person))),
  ] as string[];

/** Leaves out the addresses that another person has, or a contact of another name: a shared mailbox, a switchboard. */
export const unshared = async (
  rows: Collections,
  session: Session,
  { tenant, person }: Pick<ErasureRow, 'tenant' | 'person'>,
  identifiers: Identifiers,
): Promise<Identifiers> => {
  const terms = termsOf(identifiers);
  const found = await rows.registers
    .find({ tenant, register: { $in: ['people', 'customers', 'sites'] } }, { session })
    .toArray();
  const logins = await rows.logins.find({ tenant, person: { $ne: person } }, { session }).toArray();
  const contacts = found
    .filter(({ register, id }) => register !== 'people' || id !== person)
    .flatMap(({ row }) => memberOf(row, 'contacts'))
    .filter((contact) => !isOneOf(terms, memberOf(contact, 'name')));
  const shared = (field: string): string[] =>
    [...contacts, ...logins]
      .map((one) => memberOf(one, field))
      .filter((one) => isOneOf(terms, one))
      .map(String);
  const others = termsOf({
    names: [],
    emails: shared('email'),
    phones: shared('phone'),
    handles: shared('wecom'),
  });
  const own = (kind: keyof Identifiers): string[] => identifiers[kind].filter((one) => !others.isOne(one));
  return { names: [], emails: own('emails'), phones: own('phones'), handles: own('handles') };
};

export const gather = async (
  rows: Collections,
  session: Session,
  tenant: string,
  person: string,
): Promise<Gathered> => {
  const stored = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) }, { session });
  const { name, contacts } = registers.people.parse(stored?.row);
  const [logins, links, training, grants, sessions, passkeys] = await Promise.all([
    rows.logins.find({ tenant, person }, { session }).toArray(),
    rows.links.find({ tenant, person }, { session }).toArray(),
    rows.training.find({ tenant, person }, { session }).toArray(),
    rows.grants.find({ tenant, person }, { session }).toArray(),
    rows.sessions.find({ tenant, person }, { session }).toArray(),
    rows.passkeys.find({ tenant, person }, { session }).toArray(),
  ]);
  const before = await textsOfStream(rows, session, tenant, `people/${person}`);
  const earlier = (field: keyof Identifiers): string[] =>
    before.filter(({ key, text }) => fieldOf[key] === field && text !== erasedText).map(({ text }) => text);
  const emails = [contacts.email, ...logins.map((l) => l.email), ...links.map((l) => l.email)];
  const identifiers = {
    names: unique([name, ...earlier('names')], person),
    emails: unique([...emails, ...earlier('emails')], person),
    phones: unique([contacts.phone, ...earlier('phones')], person),
    handles: unique([contacts.wecom, ...earlier('handles')], person),
  };
  return {
    identifiers,
    ownAddresses: await unshared(rows, session, { tenant, person }, identifiers),
    streams: [
      `people/${person}`,
      `access/${person}`,
      ...logins.map((l) => `login/${l._id}`),
      ...links.map((l) => `link/${l.id}`),
      ...training.map((t) => `training/${t.record.id}`),
      ...grants.map((g) => `grant/${g.grant.id}`),
      ...sessions.map((s) => `session/${s.id}`),
      ...passkeys.map((p) => `passkey/${p._id}`),
    ],
  };
};
