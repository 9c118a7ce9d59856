/**
 * Measures audit overhead by opening the same tickets with the audit trail, and with a plain insert of equal size (no
 * chain or index). Both build and hash the event, so that cost is excluded.
 */
import mongoose from 'mongoose';
import { calendarRepository } from '../../../contracts/calendar/repository.ts';
import { type Collections, collectionsOf } from '../../../core/collections.ts';
import type { StoreContext } from '../../../core/context.ts';
import { transactor } from '../../../core/transaction.ts';
import { knownContracts } from '../../../desk/ticket/known-contracts.ts';
import { type TicketRepository, ticketRepository } from '../../../desk/ticket/repository.ts';

/** The collection with the members of `instead` overridden. */
const replaced = <T extends object>(collection: T, instead: Record<string, unknown>): T =>
  new Proxy(collection, {
    get: (target, key) => (typeof key === 'string' && instead[key]) || Reflect.get(target, key),
  });

const plainRows = (rows: Collections, plain: mongoose.mongo.Collection): Collections => ({
  ...rows,
  audit: replaced(rows.audit, { insertMany: plain.insertMany.bind(plain) }),
});

export type TwoWays = { audited: TicketRepository; plain: TicketRepository; close: () => Promise<void> };

export const twoWays = async (uri: string): Promise<TwoWays> => {
  const client = new mongoose.mongo.MongoClient(uri, {
    writeConcern: { w: 'majority', journal: true },
    ignoreUndefined: true,
  });
  const db = client.db();
  const collections = collectionsOf(db);
  const open = (rows: Collections): TicketRepository => {
    const context: StoreContext = { rows, transact: transactor(client), now: Date.now };
    const deps = { calendars: calendarRepository(context), contractOf: knownContracts(context) };
    return ticketRepository(context, deps);
  };
  const name = 'plainInserts';
  // The collection cannot be created inside the transaction.
  if ((await db.listCollections({ name }).toArray()).length === 0) await db.createCollection(name);
  return {
    audited: open(collections),
    plain: open(plainRows(collections, db.collection(name))),
    close: () => client.close(),
  };
};
