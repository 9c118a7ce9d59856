/**
 * Deletes the person's sign-in accounts, including those that were begun and never got a login. Works on better-auth's
 * collections directly, because the worker has neither the library nor its secret.
 */
import { ObjectId } from 'mongodb';
import type { mongo } from 'mongoose';
import type { Done, Work } from './work.ts';

/** The collections that hold an account, and the field that names it. */
const parts = { authTwoFactors: 'userId', authSessions: 'userId', authAccounts: 'userId', authUsers: '_id' };

export const removeAccounts = async ({ rows, session, row }: Work): Promise<Done> => {
  const { db } = rows.logins;
  const ids: unknown[] = row.accounts.flatMap((id) => (ObjectId.isValid(id) ? [id, new ObjectId(id)] : [id]));
  for (const address of row.identifiers?.emails ?? []) {
    const email = address.toLowerCase();
    // The person's logins are deleted by now, so a login with this address is somebody else's.
    if (await rows.logins.findOne({ email }, { session })) continue;
    const begun = await db.collection('authUsers').findOne({ email }, { session });
    if (begun) ids.push(begun._id, String(begun._id));
  }
  let removed = 0;
  for (const [name, field] of Object.entries(parts)) {
    const filter: mongo.Document = { [field]: { $in: ids } };
    if (await db.collection(name).findOne(filter, { session }))
      removed += (await db.collection(name).deleteMany(filter, { session })).deletedCount;
  }
  return { counts: { accounts: removed } };
};
