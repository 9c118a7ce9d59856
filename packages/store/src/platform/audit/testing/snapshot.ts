import mongoose from 'mongoose';

/**
 * Backs up a whole database and returns a function that restores it.
 * The restore is one transaction, because running services keep writing, for example their heartbeats.
 */
export const snapshot = async (uri: string): Promise<() => Promise<void>> => {
  const client = new mongoose.mongo.MongoClient(uri);
  const db = client.db();
  const names = (await db.listCollections().toArray())
    .map(({ name }) => name)
    .filter((n) => !n.startsWith('system.'));
  const before = await Promise.all(
    names.map(async (name) => ({ name, rows: await db.collection(name).find().toArray() })),
  );
  const putBack = async (session: mongoose.mongo.ClientSession): Promise<void> => {
    for (const { name, rows } of before) {
      await db.collection(name).deleteMany({}, { session });
      if (rows.length > 0) await db.collection(name).insertMany(rows, { session });
    }
  };
  return async () => {
    await client.withSession((session) => session.withTransaction(putBack));
    await client.close();
  };
};
