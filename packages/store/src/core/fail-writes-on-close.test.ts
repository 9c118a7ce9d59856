import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { failWritesOnClose } from './fail-writes-on-close.ts';

const listen = async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return server.address().port;
};

/** The errors of a socket that closes while a write waits for it. */
const errorsOnClose = async (port) => {
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  const errors = [];
  socket.on('drain', () => undefined).on('error', ({ message }) => errors.push(message));
  await new Promise((resolve) => socket.destroy().once('close', resolve));
  return errors;
};

test('a waiting write fails once, however many clients use the store, and until the last one has closed', async () => {
  const [store, other] = [await listen(), await listen()];
  const [last, ...rest] = Array.from({ length: 12 }, () => failWritesOnClose((port) => port === store));
  expect(await errorsOnClose(store)).toEqual(['the connection was closed under a write']);
  expect(await errorsOnClose(other)).toEqual([]);
  for (const remove of [...rest, ...rest]) remove();
  expect(await errorsOnClose(store)).toHaveLength(1);
  last();
  expect(await errorsOnClose(store)).toEqual([]);
});
