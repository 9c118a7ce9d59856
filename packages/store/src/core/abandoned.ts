/**
 * A process that dies or freezes inside a transaction leaves its rows locked until MongoDB aborts the transaction, a
 * minute later. The other processes abort it sooner. An account may list and kill its own sessions without any privilege.
 */
import type { mongo } from 'mongoose';

/** A session that is between two commands of a transaction. */
type IdleSession = {
  lsid: { id: mongo.UUID };
  connectionId: number;
  transaction: { parameters: { txnNumber: number }; timeActiveMicros: number };
};

/** How long a transaction may send nothing while its connection stays open, as that of a frozen or unplugged host does. */
const maxSilenceMs = 10_000;

/** Changes with every command of the transaction. */
const progressOf = ({ lsid, transaction }: IdleSession): string =>
  `${lsid.id}/${transaction.parameters.txnNumber}/${transaction.timeActiveMicros}`;

/**
 * Returns a function to call periodically. It aborts the transactions that have not moved since an earlier call and
 * whose connection is closed or silent, and returns their count. An owner that is still alive retries its transaction.
 */
export const abandonedTransactions = (
  client: mongo.MongoClient,
  now: () => number = () => performance.now(),
): (() => Promise<number>) => {
  const admin = client.db('admin');
  const list = <T extends mongo.Document>(options: object, match: object): Promise<T[]> =>
    admin
      .aggregate<T>([{ $currentOp: options }, { $match: { appName: client.options.appName, ...match } }])
      .toArray();
  let silentSince = new Map<string, number>();
  return async () => {
    const idle = await list<IdleSession>({}, { type: 'idleSession', transaction: { $exists: true } });
    const [before, at] = [silentSince, now()];
    silentSince = new Map(idle.map(progressOf).map((key) => [key, before.get(key) ?? at]));
    const silent = idle.filter((one) => before.has(progressOf(one)));
    if (silent.length === 0) return 0;
    const connected = await list<{ connectionId: number }>(
      { idleConnections: true },
      { type: 'op', connectionId: { $in: silent.map((one) => one.connectionId) } },
    );
    const abandoned = silent.filter(
      (one) =>
        !connected.some(({ connectionId }) => connectionId === one.connectionId) ||
        at - (before.get(progressOf(one)) ?? at) >= maxSilenceMs,
    );
    // An empty list would kill all of the account's sessions.
    if (abandoned.length > 0)
      await admin.command({ killSessions: abandoned.map(({ lsid }) => ({ id: lsid.id })) });
    return abandoned.length;
  };
};
