/**
 * One WebSocket carries one database connection between a worker and a site agent. The agent opens it in advance. The worker sends
 * `open`, the agent connects and answers `ready` or a system error code, and all further messages are the database's bytes.
 */
import { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

export const [openMessage, readyMessage] = ['open', 'ready'];

const messageBytes = 1_048_576;
export const socketOptions = { perMessageDeflate: false, maxPayload: messageBytes } as const;

const missedPings = 3;

/** Pings keep proxies from closing an idle connection, and their absence reveals a link that broke without a word. */
export const keepAlive = (socket: WebSocket, pingMs = 10_000): void => {
  let missed = 0;
  const heard = (): void => {
    missed = 0;
  };
  const timer = setInterval(() => {
    // A paused socket reads nothing, so its silence proves nothing.
    missed = socket.isPaused ? 0 : missed + 1;
    if (missed > missedPings) socket.terminate();
    else if (socket.readyState === socket.OPEN) socket.ping();
  }, pingMs).unref();
  socket.on('ping', heard).on('pong', heard).on('message', heard);
  socket.on('error', () => socket.terminate()).once('close', () => clearInterval(timer));
};

/**
 * A database sends a large result in pieces of 8 or 16 kB, and each message wakes every process on its way. After such a
 * piece, the next ones are left to collect in the kernel for a moment. A read of `maxBytes` means that more is waiting.
 * Short queries and their results are not delayed.
 */
const bulk = { minBytes: 8_192, maxBytes: 65_536, collectMs: 4 };

/** Behaves as a TCP socket does: it closes when the other side has, and a lost link looks like a closed connection. */
export const byteStream = (socket: WebSocket): Duplex => {
  const send = (bytes: Buffer, done: () => void): void =>
    socket.send(bytes.subarray(0, messageBytes), (error) => {
      if (error) socket.terminate();
      if (!error && bytes.length > messageBytes) send(bytes.subarray(messageBytes), done);
      else if (bytes.length >= bulk.minBytes && bytes.length < bulk.maxBytes)
        setTimeout(done, bulk.collectMs);
      else done();
    });
  const stream = new Duplex({
    allowHalfOpen: false,
    readableHighWaterMark: messageBytes / 2,
    writableHighWaterMark: bulk.minBytes,
    read: () => socket.resume(),
    write: (bytes: Buffer, _, done) => send(bytes, done),
    writev: (pieces, done) => send(Buffer.concat(pieces.map(({ chunk }) => chunk)), done),
    final: (done) => {
      socket.close();
      done();
    },
    destroy: (error, done) => {
      socket.terminate();
      done(error);
    },
  });
  socket.on('message', (bytes) => {
    if (!stream.push(bytes)) socket.pause();
  });
  socket.once('close', () => stream.push(null));
  return stream;
};
