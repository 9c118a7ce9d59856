/** WebSocket upgrades, which take over a connection and so do not pass through an app's routes. */
import http, { type IncomingMessage, type ServerOptions } from 'node:http';
import https from 'node:https';
import type { Server } from 'node:net';
import { type Duplex, pipeline, Writable } from 'node:stream';

export type Upgrades = {
  path: RegExp;
  handle: (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
};

/** Other upgrades, such as the h2c that Java's client offers with each request, stay ordinary requests. */
export const serverOptionsOf = (upgrades: Upgrades | undefined): ServerOptions => ({
  // Longer than a proxy keeps an idle connection (Caddy: 2 minutes). With Node's 5 s, the server could close one just as a
  // request was sent on it.
  keepAliveTimeout: 130_000,
  shouldUpgradeCallback: ({ url = '' }) => upgrades?.path.test(url) === true,
});

/** Returns a function that closes the upgraded connections, for which the server's own `close` would wait. */
export const acceptUpgrades = (server: Server, { handle }: Upgrades): (() => void) => {
  const open = new Set<Duplex>();
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    open.add(socket);
    socket.on('error', () => socket.destroy()).once('close', () => open.delete(socket));
    handle(request, socket, head);
  });
  return () => {
    for (const socket of open) socket.destroy();
  };
};

export const refuseUpgrade = (socket: Duplex, status: number): void => {
  const response = `HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`;
  socket.end(response, () => socket.destroy());
};

/**
 * Frees each of a socket's buffers once it is written. A relay allocates little else, so only a full garbage collection
 * would free them, every 64 MB, at twice the cost of the relaying itself.
 */
const passTo = (socket: Duplex): Writable =>
  new Writable({
    write: (bytes: Buffer, _, done) =>
      void socket.write(bytes, (error) => {
        const { buffer } = bytes;
        // A part of a larger buffer may share it with others.
        if (!error && buffer instanceof ArrayBuffer && buffer.byteLength === bytes.length) buffer.transfer(0);
        done(error);
      }),
    final: (done) => void socket.end(done),
  });

/** Repeats the request to `to`. Bytes pass in both directions only once that has switched protocols. */
export const forwardUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer, to: URL): void => {
  const headers = Object.entries(request.headers).filter(([name]) =>
    /^(connection|upgrade|sec-websocket-.*|x-perennial-signature)$/.test(name),
  );
  const options = { headers: Object.fromEntries(headers), agent: false, timeout: 5_000 };
  const forwarded = (to.protocol === 'https:' ? https : http).get(to, options);
  forwarded.once('timeout', () => forwarded.destroy());
  forwarded.on('error', () => refuseUpgrade(socket, 502));
  forwarded.once('response', (response) => refuseUpgrade(socket, response.resume().statusCode ?? 502));
  forwarded.once('upgrade', (response, upstream, upstreamHead) => {
    const lines = Object.entries(response.headers).map(([name, value]) => `${name}: ${value}\r\n`);
    socket.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join('')}\r\n`);
    socket.write(upstreamHead);
    upstream.setTimeout(0).setNoDelay().write(head);
    // A failure destroys both sockets, which is how their other ends learn of it.
    pipeline(socket, passTo(upstream), () => upstream.destroy());
    pipeline(upstream, passTo(socket), () => socket.destroy());
  });
};
