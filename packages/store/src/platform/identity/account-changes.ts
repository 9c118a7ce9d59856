/** Records the vendor's changes to the accounts of a customer's people, and notifies the customer. */

import { randomUUID } from 'node:crypto';
import { type Person, personRow } from '@perennial/domain/customers/register/schema';
import type { AccountChange } from '@perennial/domain/platform/people/account-change';
import type { Scope } from '@perennial/domain/scope/rules';
import { accountChangeMessages } from '@perennial/messages/platform/account-change';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';
import type { RowWrite } from '../../customers/register/write-row.ts';
import { appendAudit } from '../audit/append.ts';
import { type Cause, entryOf } from '../audit/entry.ts';
import { notify } from '../notification/notify.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { listedOwners } from './listed-owners.ts';

/** An owner who was removed this recently is still notified, so that replacing them cannot go unnoticed. */
const formerOwnerMs = 30 * 86_400_000;

export const storedPerson = async (
  rows: Collections,
  session: Session,
  tenant: string,
  id: string,
): Promise<Person | undefined> => {
  const found = await rows.registers.findOne({ _id: registerKey(tenant, 'people', id) }, { session });
  return found ? personRow.parse(found.row) : undefined;
};

/** The people who were the customer's owners at some time after `since`. */
export const ownersSince = async (
  rows: Collections,
  session: Session,
  tenant: string,
  customer: string,
  since: number,
): Promise<string[]> => {
  const found = await rows.grants
    .find({ tenant, 'grant.customer': customer, 'grant.role': 'customer-owner' }, { session })
    .toArray();
  const granted = found.filter(({ grant }) => (grant.revokedAt ?? grant.expiresAt) > since);
  const listed = (await listedOwners(rows, tenant, customer, session)).filter(
    ({ deactivatedAt }) => !deactivatedAt || Date.parse(deactivatedAt) > since,
  );
  const removed = await rows.accountChanges
    .find({ tenant, customer, 'change.kind': 'ownerRemoved', 'change.at': { $gt: since } }, { session })
    .toArray();
  return [
    ...granted.map(({ person }) => person),
    ...listed.map(({ id }) => id),
    ...removed.map(({ change }) => change.person),
  ];
};

/** Call before the person's row changes: the notice goes to the addresses that are stored so far. */
export const noteAccountChange = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  { person: id, kind, at }: Omit<AccountChange, 'by'>,
  newPerson?: Person,
): Promise<void> => {
  const { tenant, actor } = cause;
  const person = newPerson ?? (await storedPerson(rows, session, tenant, id));
  if (person?.customer === undefined) return;
  const { customer, name } = person;
  const change = { person: id, kind, at, by: actor.id };
  const _id = `${tenant}/${randomUUID()}`;
  await rows.accountChanges.insertOne({ _id, tenant, customer, change }, { session });
  const changes = [{ path: '/kind', old: null, new: kind }];
  await appendAudit(rows, session, [
    entryOf(cause, { type: 'account', id, customer, action: 'account.changed', at, record: change, changes }),
  ]);

  const addresses = new Map<string, Person>();
  for (const other of new Set([
    id,
    ...(await ownersSince(rows, session, tenant, customer, at - formerOwnerMs)),
  ])) {
    const recipient = await storedPerson(rows, session, tenant, other);
    const logins = await rows.logins.find({ tenant, person: other }, { session }).toArray();
    for (const email of [recipient?.contacts.email, ...logins.map((login) => login.email)])
      if (recipient && email) addresses.set(email.toLowerCase(), recipient);
  }
  const deliveries = notify({
    id: `account/${_id}`,
    tenant,
    customer,
    about: `account-${id}`,
    event: 'account-change',
    now: at,
    to: [...addresses].map(([email, one], i) => ({
      id: one.id,
      key: `${i}`,
      locale: one.locale,
      contacts: { email },
    })),
    text: ({ locale }) => {
      const t = accountChangeMessages(locale);
      return { subject: t('subject', { name }), text: t('text', { name, change: t(kind) }) };
    },
  });
  await queueDeliveries(rows, session, deliveries);
};

/** Personal links go to these addresses. Adding a first one is no change. */
export const noteAddressChanges = async (
  rows: Collections,
  session: Session,
  writes: readonly RowWrite[],
): Promise<void> => {
  for (const { old, next, by, at } of writes) {
    if (old?.register !== 'people' || old.customer === undefined || by.actor.kind === 'customer') continue;
    const [before, after] = [personRow.parse(old.row).contacts, personRow.parse(next.row).contacts];
    if (Object.entries(before).some(([channel, address]) => Reflect.get(after, channel) !== address))
      await noteAccountChange(
        rows,
        session,
        { ...by, tenant: old.tenant },
        { person: old.id, kind: 'address', at },
      );
  }
};

/** The newest 200 changes that the vendor made to the accounts of customers' people, newest first. */
export const accountChangesOf =
  ({ rows }: StoreContext) =>
  async ({ tenant, customer }: Scope, people?: string[]): Promise<AccountChange[]> => {
    const filter = {
      tenant,
      ...(customer !== undefined && { customer }),
      ...(people && { 'change.person': { $in: people } }),
    };
    const found = await rows.accountChanges
      .find(filter)
      .sort({ 'change.at': -1, _id: -1 })
      .limit(200)
      .toArray();
    return found.map(({ change }) => change);
  };
