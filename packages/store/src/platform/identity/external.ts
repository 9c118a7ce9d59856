/** Which account an identity at a provider belongs to, and which answers of providers have been used. */

import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { Cause } from '../audit/entry.ts';
import { noteAccountChange } from './account-changes.ts';
import { note } from './note.ts';
import type { ExternalIdentity } from './port.ts';

/** Issuer and subject together, and never an address: that may be given to somebody else one day. */
const idOf = (tenant: string, { issuer, subject }: ExternalIdentity): string =>
  `${tenant}/${hashOf([issuer, subject])}`;

export const externalIdentityRepository = ({ rows, transact, now }: StoreContext) => ({
  async accountOf(tenant: string, identity: ExternalIdentity): Promise<string | undefined> {
    const row = await rows.externalIdentities.findOne({ _id: idOf(tenant, identity) });
    return row?.tenant === tenant ? row.account : undefined;
  },
  /**
   * The same again changes nothing.
   * @throws DomainError `identity.conflict` where the account has another identity of this issuer, or it another account.
   */
  link: (cause: Cause, identity: ExternalIdentity, account: string): Promise<void> =>
    transact(async (session) => {
      const { tenant } = cause;
      const { issuer } = identity;
      const _id = idOf(tenant, identity);
      const login = await rows.logins.findOne({ _id: account }, { session });
      if (login?.tenant !== tenant) throw new Error(`no login ${account} of ${tenant}`);
      const known = await rows.externalIdentities.findOne({ _id }, { session });
      if (known?.account === account) return;
      const others = await rows.externalIdentities.find({ tenant, account }, { session }).toArray();
      if (known || others.some((one) => one.issuer === issuer))
        throw new DomainError('identity.conflict', msg('account.alreadyLinked'));
      const at = now();
      // The row of the login is written, so that two links of it at once see each other.
      const rev = login.rev + 1;
      await rows.logins.updateOne({ _id: account }, { $set: { rev } }, { session });
      await rows.externalIdentities.insertOne({ _id, tenant, account, issuer, linkedAt: at }, { session });
      await noteAccountChange(rows, session, cause, { person: login.person, kind: 'singleSignOn', at });
      await note(rows, session, cause, {
        type: 'login',
        id: account,
        ...(login.customer === undefined ? {} : { customer: login.customer }),
        action: 'login.identityLinked',
        at,
        rev,
        record: { account, issuer, identity: _id },
        changes: [{ path: '/issuer', old: null, new: issuer }],
      });
    }),
  /** True for the first of all who ask; `forgetAt` (epoch ms) when nobody can ask any more. */
  claim: (once: string, forgetAt: number): Promise<boolean> =>
    transact(async (session) => {
      const _id = hashOf(once);
      if (await rows.usedAnswers.findOne({ _id }, { session })) return false;
      await rows.usedAnswers.insertOne({ _id, forgetAt: new Date(forgetAt) }, { session });
      return true;
    }),
});
