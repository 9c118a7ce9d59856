import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { createNetwork } from './network.ts';

test('a delayed response is late, and neither later bytes nor the close overtake it', async () => {
  const first = Promise.withResolvers();
  const server = createServer(async (socket) => {
    socket.write('first ');
    await first.promise;
    socket.end('second');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const delays = [200];
  const network = createNetwork(() => {
    first.resolve();
    return delays.shift() ?? 0;
  });
  const began = performance.now();
  expect(await text(connect(await network.forward(server.address().port), '127.0.0.1'))).toBe('first second');
  expect(performance.now() - began).toBeGreaterThan(190);
});
