/**
 * A process that dies or freezes inside a transaction leaves its rows locked until MongoDB aborts the transaction, a
 * minute later. The other processes abort it sooner. An account may list and kill its own sessions without any privilege.
 */
import type { mongo } from 'mongoose';

/** A session that is between two commands of a transaction. */
type IdleSession = {
  lsid: { id: mongo.UUID };
  transaction: { parameters: { txnNumber: number }; timeActiveMicros: number };
};

/** Silence is the only sign: without the `inprog` privilege, an account cannot see whether a connection is still open. */
const maxSilenceMs = 10_000;

/** Changes with every command of the transaction. */
const progressOf = ({ lsid, transaction }: IdleSession): string =>
  `${lsid.id}/${transaction.parameters.txnNumber}/${transaction.timeActiveMicros}`;

/**
 * Returns a function to call periodically. It aborts the transactions that it has seen silent for too long, and returns
 * their count. An owner that is still alive retries its transaction.
 */
export const abandonedTransactions = (
  client: mongo.MongoClient,
  now: () => number = () => performance.now(),
): (() => Promise<number>) => {
  const admin = client.db('admin');
  const ours = { type: 'idleSession', appName: client.options.appName, transaction: { $exists: true } };
  let silentSince = new Map<string, number>();
  return async () => {
    const idle = await admin.aggregate<IdleSession>([{ $currentOp: {} }, { $match: ours }]).toArray();
    const at = now();
    silentSince = new Map(idle.map(progressOf).map((key) => [key, silentSince.get(key) ?? at]));
    const abandoned = idle.filter((one) => at - (silentSince.get(progressOf(one)) ?? at) >= maxSilenceMs);
    // An empty list would kill all of the account's sessions.
    if (abandoned.length > 0)
      await admin.command({ killSessions: abandoned.map(({ lsid }) => ({ id: lsid.id })) });
    return abandoned.length;
  };
};
