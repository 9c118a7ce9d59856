/** Disposes of databases that tests have created. */
import type { mongo } from 'mongoose';
import { withClient } from '../../../core/bulk-client.ts';
import { collectionsOf } from '../../../core/collections.ts';

const withDb = <T>(uri: string, work: (db: mongo.Db) => Promise<T>): Promise<T> =>
  withClient(uri, (client) => work(client.db()));

export const dropDatabase = (uri: string): Promise<boolean> => withDb(uri, (db) => db.dropDatabase());

const md5OfNothing = 'd41d8cd98f00b204e9800998ecf8427e';

/** Deletes all data but keeps the store's collections and indexes. Returns false, and does nothing, if they are not there. */
export const emptyDatabase = (uri: string): Promise<boolean> =>
  withDb(uri, async (db) => {
    const own = new Set(Object.keys(collectionsOf(db)));
    // One command finds the few collections that have documents.
    const present = Object.entries<string>((await db.command({ dbHash: 1 })).collections);
    if (present.filter(([name]) => own.has(name)).length < own.size) return false;
    const unsynced = { writeConcern: { w: 1, journal: false } };
    await Promise.all(
      present.map(async ([name, md5]) => {
        if (!own.has(name)) await db.dropCollection(name);
        else if (md5 !== md5OfNothing) await db.collection(name).deleteMany({}, unsynced);
      }),
    );
    // Transactions read what a majority has committed, which this write waits for.
    await db.collection('storeInfo').deleteMany();
    return true;
  });
