import { MongoClient, MongoServerError } from 'mongodb';

const notYetInitialized = 94;

/**
 * Makes the local mongod on `port` a replica set of one member; returns true once it accepts writes. Call it until
 * then. A member is known by its port, so a data folder that moved to another port is reconfigured.
 */
export const becomePrimary = async (port: number, replicaSet: string): Promise<boolean> => {
  const host = `127.0.0.1:${port}`;
  const client = new MongoClient(`mongodb://${host}`, {
    directConnection: true,
    serverSelectionTimeoutMS: 2_000,
  });
  const admin = client.db('admin');
  const members = [{ _id: 0, host }];
  try {
    if ((await admin.command({ hello: 1 })).isWritablePrimary) return true;
    const { config } = await admin.command({ replSetGetConfig: 1 });
    if (config.members[0].host !== host)
      await admin.command({ replSetReconfig: { ...config, members }, force: true });
  } catch (error) {
    if (!(error instanceof MongoServerError && error.code === notYetInitialized)) throw error;
    await admin.command({ replSetInitiate: { _id: replicaSet, members } });
  } finally {
    await client.close();
  }
  return false;
};
