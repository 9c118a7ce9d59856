/**
 * A tenant's reference data has a version, which every change renews in its own transaction. The version is a few random
 * stamps, not a counter: after a restore, a counter would reach the same number again with other data.
 */
import { hash, randomInt, randomUUID } from 'node:crypto';
import type { mongo } from 'mongoose';

/** `{tenant}/{slot}`. The tenant `*` stands for all. */
export type VersionRow = { _id: string; stamp: string };

type Session = mongo.ClientSession;
type Versions = mongo.Collection<VersionRow>;

/** A change renews one of these stamps at random, so that concurrent changes seldom conflict. */
const slots = 16;
const allTenants = '*';

export const readVersion = async (versions: Versions, tenant: string): Promise<string> => {
  const ids = [...Array.from({ length: slots }, (_, slot) => `${tenant}/${slot}`), `${allTenants}/0`];
  const found = await versions.find({ _id: { $in: ids } }).toArray();
  return hash('sha1', found.map(({ stamp }) => stamp).join(), 'base64');
};

const changedIn = new WeakMap<Session, Versions>();
const tenantsIn = new WeakMap<Session, Set<string>>();

export const noteReferenceChange = (versions: Versions, session: Session): void => {
  changedIn.set(session, versions);
};

/** A transaction's audit events say whose data it changes. */
export const noteTenant = (session: Session, tenant: string): void => {
  tenantsIn.set(session, (tenantsIn.get(session) ?? new Set<string>()).add(tenant));
};

/** The last step of every transaction. Returns whether it has changed reference data. */
export const renewVersions = async (session: Session): Promise<boolean> => {
  const versions = changedIn.get(session);
  if (!versions) return false;
  const tenants = [...(tenantsIn.get(session) ?? [])];
  const ids = tenants.length > 0 ? tenants.map((one) => `${one}/${randomInt(slots)}`) : [`${allTenants}/0`];
  for (const _id of ids)
    await versions.updateOne({ _id }, { $set: { stamp: randomUUID() } }, { session, upsert: true });
  return true;
};

const writeMethods = [
  'insertOne',
  'insertMany',
  'updateOne',
  'updateMany',
  'replaceOne',
  'deleteOne',
  'deleteMany',
  'bulkWrite',
  'findOneAndUpdate',
  'findOneAndReplace',
  'findOneAndDelete',
] as const;

/** A collection of reference data: a transaction that writes to it renews the version. */
export const versioned = <Row extends mongo.Document>(db: mongo.Db, name: string): mongo.Collection<Row> => {
  const versions = db.collection<VersionRow>('referenceVersions');
  const collection = db.collection<Row>(name);
  for (const method of writeMethods) {
    const write = collection[method];
    Reflect.set(collection, method, (...args: { session?: Session }[]) => {
      const session = args.at(-1)?.session;
      if (session) noteReferenceChange(versions, session);
      return Reflect.apply(write, collection, args);
    });
  }
  return collection;
};
