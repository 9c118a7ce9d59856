import { connect, createServer } from 'node:net';
import { bareDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { abandonedTransactions } from './abandoned.ts';
import { openClient } from './client.ts';

const open = (uri) => {
  const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 2 });
  onTestFinished(() => client.close());
  return client;
};

/** A writer in the middle of a transaction. Its connections go through a relay, so that they can be cut. */
const startWriter = async (writerName?: string) => {
  const url = new URL(`${bareDatabase()}&appName=${freshName('abandoned')}`);
  const watcher = open(url.href);
  const rows = watcher.db().collection('rows');
  await rows.insertOne({ value: 0 });
  const [sockets, port] = [[], Number(url.port)];
  const relay = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    sockets.push(near, far);
    near.pipe(far).pipe(near);
  });
  await new Promise((resolve) => relay.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void relay.close());
  url.port = `${relay.address().port}`;
  url.searchParams.delete('replicaSet');
  url.searchParams.set('directConnection', 'true');
  if (writerName) url.searchParams.set('appName', writerName);
  const writer = open(url.href);
  const session = writer.startSession();
  session.startTransaction();
  const write = () =>
    writer
      .db()
      .collection('rows')
      .updateOne({}, { $inc: { value: 1 } }, { session });
  await write();
  const clock = { now: 0 };
  const abortAt = ((abort) => (ms: number) => {
    clock.now = ms;
    return abort();
  })(abandonedTransactions(watcher, () => clock.now));
  const cut = () => {
    for (const socket of sockets) socket.destroy();
  };
  const unlocked = () => rows.findOneAndUpdate({}, { $set: { by: 'watcher' } }, { maxTimeMS: 5_000 });
  return { write, session, abortAt, cut, unlocked };
};

test('the rows of a killed writer are unlocked without waiting', async () => {
  const { abortAt, cut, unlocked } = await startWriter();
  cut();
  await expect.poll(() => abortAt(0)).toBe(1);
  expect(await unlocked()).toMatchObject({ value: 0 });
});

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
  const { abortAt, session, unlocked } = await startWriter(freshName('other'));
  expect([await abortAt(0), await abortAt(20_000)]).toEqual([0, 0]);
  await session.commitTransaction();
  expect(await unlocked()).toMatchObject({ value: 1 });
});
