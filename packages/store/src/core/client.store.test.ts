/** A store that is away when somebody starts: whoever started is not lost for it. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { connect, createServer, Socket } from 'node:net';
import { DomainError } from '@perennial/domain/errors';
import { openStore } from '@perennial/features/open-store';
import { bareDatabase } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test, vi } from 'vitest';

/** Its port is reached only once the gate is open. */
const gateTo = async (uri: string) => {
  const behind = Number(/:(\d+)\//.exec(uri)?.[1]);
  const sockets = new Set<Socket>();
  const gate = createServer((here) => {
    const there = connect(behind, '127.0.0.1');
    for (const socket of [here, there]) {
      sockets.add(socket);
      socket.on('error', () => undefined).on('close', () => [here, there].map((one) => one.destroy()));
    }
    here.pipe(there).pipe(here);
  });
  const listen = (port: number): Promise<number> =>
    new Promise((resolve, reject) => {
      gate.once('error', reject).listen(port, '127.0.0.1', () => {
        const address = gate.address();
        resolve(typeof address === 'object' && address !== null ? address.port : 0);
      });
    });
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      for (const socket of sockets) socket.destroy();
      gate.close(() => resolve());
    });
  const port = await listen(0);
  await close();
  onTestFinished(() => (gate.listening ? close() : undefined));
  return { uri: uri.replace(`:${behind}/`, `:${port}/`), open: () => listen(port) };
};

const unavailable = expect.objectContaining({ code: 'store.unavailable' });

test('a client whose first connections fail finds the store once it is there', async () => {
  const gate = await gateTo(bareDatabase());
  const store = openStore({ uri: gate.uri, serverSelectionTimeoutMs: 200 });
  onTestFinished(() => store.close());
  const ask = () => store.starts.pending('nothing');
  await expect(ask()).rejects.toEqual(unavailable);
  // The second answer comes from a client that had given up.
  await expect(ask()).rejects.toEqual(unavailable);
  await gate.open();
  await vi.waitFor(async () => expect(await ask()).toBe(false), { timeout: 30_000, interval: 50 });
});

test('a client that is closed while the store is away stays closed', async () => {
  const gate = await gateTo(bareDatabase());
  const store = openStore({ uri: gate.uri, serverSelectionTimeoutMs: 200 });
  await expect(store.starts.pending('nothing')).rejects.toBeInstanceOf(DomainError);
  await store.close();
  await gate.open();
  await expect(store.starts.pending('nothing')).rejects.toThrow();
});

test('a question that meets a connection as it is closed is answered all the same', async () => {
  const sockets: Socket[] = [];
  const keep = (message: unknown): void => {
    if (
      typeof message === 'object' &&
      message !== null &&
      'socket' in message &&
      message.socket instanceof Socket
    )
      sockets.push(message.socket);
  };
  subscribe('net.client.socket', keep);
  onTestFinished(() => void unsubscribe('net.client.socket', keep));
  const store = openStore({ uri: bareDatabase() });
  onTestFinished(() => store.close());
  for (let times = 0; times < 3; times += 1) {
    expect(await store.starts.pending('nothing')).toBe(false);
    for (const socket of sockets) socket.destroy();
  }
  expect(await store.starts.pending('nothing')).toBe(false);
});
