import { randomBytes, randomUUID } from 'node:crypto';
import type { VendorContact } from '@perennial/domain/platform/vendor/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import { refuseErased } from '../erasure/refuse-erased.ts';
import { notify } from '../notification/notify.ts';
import type { Delivery } from '../notification/port.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { readContact } from '../vendor/contact.ts';
import { noteAccountChange, storedPerson } from './account-changes.ts';
import type { Link } from './link.ts';
import { note } from './note.ts';
import type { LinkMail } from './port.ts';
import { refuseDeactivated } from './refuse-deactivated.ts';
import type { LinkRow } from './rows.ts';

export const viewOfLink = ({ _id: _hash, usedBy: _call, ...link }: LinkRow): Link => link;

export const unusedAt = (at: number) => ({ usedAt: { $exists: false }, expiresAt: { $gt: at } });

/** The link goes to the address that it was issued for, whatever else the person can be reached on. */
const notifyOfLink = (
  link: Link,
  secret: string,
  { locale, name, page, timeZone }: LinkMail,
  vendor: VendorContact,
): Delivery[] => {
  const { tenant, customer, id, purpose, person, email, expiresAt, createdAt } = link;
  return notify({
    id: `link/${tenant}/${id}/1`,
    tenant,
    customer,
    event: purpose,
    about: id,
    now: createdAt,
    to: [{ id: person, locale, contacts: { email } }],
    letter: { kind: purpose, name, url: `${page}#${secret}`, expiresAt, timeZone, vendor },
  });
};

export const linkRepository = ({ rows, transact, now }: StoreContext) => ({
  /**
   * Queues the letter in the same transaction. Answers the link's secret this one time; only its SHA-256 is stored,
   * and the letter holds it until it is sent.
   */
  async create(
    scope: Scope,
    given: Pick<Link, 'person' | 'purpose' | 'email' | 'customer' | 'account' | 'expiresAt'>,
    {
      reason,
      mail,
      isShown,
      cancelEarlier,
      secret = randomBytes(32).toString('base64url'),
    }: {
      reason: string;
      mail?: LinkMail;
      secret?: string;
      /** The caller gets to see the link, which is recorded as a security event. */
      isShown?: boolean;
      /** Cancels the person's unused links of the same purpose. */
      cancelEarlier?: boolean;
    },
  ): Promise<{ secret: string; link: Link }> {
    const link: Link = {
      ...given,
      id: randomUUID(),
      tenant: scope.tenant,
      email: given.email.toLowerCase(),
      createdBy: scope.actor.id,
      createdAt: now(),
    };
    await transact(async (session) => {
      await refuseErased(rows, session, scope.tenant, [link.person]);
      await refuseDeactivated(rows, session, scope.tenant, link.person);
      const { tenant, person, purpose, createdAt: at } = link;
      const earlier = { tenant, person, purpose, ...unusedAt(at) };
      const cancelled = cancelEarlier
        ? (await rows.links.updateMany(earlier, { $set: { expiresAt: at } }, { session })).modifiedCount
        : 0;
      await rows.links.insertOne({ _id: sha256(secret), ...link }, { session });
      const known = (await storedPerson(rows, session, tenant, person))?.contacts.email?.toLowerCase();
      const hasAccount = (await rows.logins.findOne({ tenant, person }, { session })) !== null;
      const isByVendor = purpose !== 'recovery' && scope.actor.id !== person;
      if (isByVendor && (isShown || hasAccount || (known ?? link.email) !== link.email))
        await noteAccountChange(rows, session, scope, {
          person,
          kind: purpose === 'reset' ? 'password' : 'invitation',
          at,
        });
      if (mail) {
        const vendor = await readContact(rows, tenant, session);
        await queueDeliveries(rows, session, notifyOfLink(link, secret, mail, vendor));
      }
      await note(rows, session, scope, {
        type: 'link',
        id: link.id,
        action: `${purpose}.${isShown ? 'createdAndShown' : 'created'}`,
        at,
        record: link,
        changes: [
          { path: '/person', old: null, new: person },
          ...(cancelled === 0 ? [] : [{ path: '/cancelledLinks', old: null, new: cancelled }]),
        ],
        reason,
      });
    });
    return { secret, link };
  },
  /** The invitations that can still be accepted, oldest first. */
  async invitations({ tenant }: Scope): Promise<Link[]> {
    const found = rows.links.find({ tenant, purpose: 'invitation', ...unusedAt(now()) });
    return (await found.toArray()).map(viewOfLink).sort((a, b) => a.createdAt - b.createdAt);
  },
  /** By secret, used or not; whether it still holds is the caller's to judge. */
  async find(secret: string): Promise<Link | undefined> {
    const row = await rows.links.findOne({ _id: sha256(secret) });
    return row ? viewOfLink(row) : undefined;
  },
  /** Once only: undefined where it was used before or is over. */
  use: (secret: string, requestId: string): Promise<Link | undefined> => {
    const usedBy = randomUUID();
    return transact(async (session) => {
      const row = await rows.links.findOne({ _id: sha256(secret) }, { session });
      // Written already, and the answer was lost on the way: nobody else has had it.
      if (row?.usedBy === usedBy) return viewOfLink(row);
      const usedAt = now();
      if (!row || row.usedAt !== undefined || row.expiresAt <= usedAt) return undefined;
      await rows.links.updateOne({ _id: row._id }, { $set: { usedAt, usedBy } }, { session });
      const used = { ...viewOfLink(row), usedAt };
      const cause = { tenant: row.tenant, actor: { id: row.person, kind: 'person' as const }, requestId };
      await note(rows, session, cause, {
        type: 'link',
        id: row.id,
        action: `${row.purpose}.used`,
        at: usedAt,
        rev: 2,
        record: used,
      });
      return used;
    });
  },
});
