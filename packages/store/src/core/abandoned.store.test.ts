import { bareDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { abandonedTransactions } from './abandoned.ts';
import { openClient } from './client.ts';

/** A writer in the middle of a transaction, and another process that watches it. */
const startWriter = async ({ isOurs = true } = {}) => {
  const [database, appName] = [bareDatabase(), freshName('abandoned')];
  const [watcher, writer] = [appName, isOurs ? appName : freshName('other')].map((name) => {
    const client = openClient(`${database}&appName=${name}`, {
      serverSelectionTimeoutMs: 3_000,
      maxPoolSize: 2,
    });
    onTestFinished(() => client.close());
    return client;
  });
  const rows = watcher.db().collection('rows');
  await rows.insertOne({ value: 0 });
  const session = writer.startSession();
  session.startTransaction();
  const write = () =>
    writer
      .db()
      .collection('rows')
      .updateOne({}, { $inc: { value: 1 } }, { session });
  await write();
  let now = 0;
  const abort = abandonedTransactions(watcher, () => now);
  const abortAt = (ms: number) => {
    now = ms;
    return abort();
  };
  const unlocked = () => rows.findOneAndUpdate({}, { $set: { by: 'watcher' } }, { maxTimeMS: 5_000 });
  return { write, session, abortAt, unlocked };
};

test('a frozen writer loses its transaction after 10 s, and may retry it', async () => {
  const { abortAt, session, unlocked } = await startWriter();
  expect([await abortAt(0), await abortAt(9_999), await abortAt(10_000)]).toEqual([0, 0, 1]);
  expect(await unlocked()).toMatchObject({ value: 0 });
  await expect(session.commitTransaction()).rejects.toSatisfy((e) =>
    e.hasErrorLabel('TransientTransactionError'),
  );
});

test('a long transaction that keeps working is left alone', async () => {
  const { abortAt, write, session, unlocked } = await startWriter();
  for (const ms of [0, 20_000, 40_000]) {
    expect(await abortAt(ms)).toBe(0);
    await write();
  }
  await session.commitTransaction();
  expect(await unlocked()).toMatchObject({ value: 4 });
});

test('the transaction of another application is left alone', async () => {
  const { abortAt, session, unlocked } = await startWriter({ isOurs: false });
  expect([await abortAt(0), await abortAt(20_000)]).toEqual([0, 0]);
  await session.commitTransaction();
  expect(await unlocked()).toMatchObject({ value: 1 });
});
