/** A one-time loopback listener for the browser's redirect after a sign-in (RFC 8252). */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';

export type Loopback = {
  port: number;
  /** The query of the redirect. Rejects when `signal` fires. */
  answer: Promise<URLSearchParams>;
  close: () => Promise<void>;
};

const security = { 'content-security-policy': "default-src 'none'", 'referrer-policy': 'no-referrer' };

/** `page` is the plain text that the browser shows afterwards. */
export const listenOnLoopback = async (signal: AbortSignal, page: string): Promise<Loopback> => {
  // Importing it also loads Node's WebSocket client, which would slow down every command.
  const { createServer } = await import('node:http');
  const { promise, resolve, reject } = Promise.withResolvers<URLSearchParams>();
  const server = createServer(({ method, url = '' }, response) => {
    const { pathname, searchParams } = new URL(url, 'http://127.0.0.1');
    const brings = searchParams.has('code') || searchParams.has('error');
    // Browsers ask for icons too.
    const ours = method === 'GET' && pathname === '/' && brings;
    response
      .writeHead(ours ? 200 : 404, { 'content-type': 'text/plain; charset=utf-8', ...security })
      .end(ours ? `${page}\n` : '');
    if (ours) resolve(searchParams);
  });
  const stop = (): void => reject(signal.reason);
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();
  // Avoids an unhandled rejection if the caller closes without waiting.
  promise.catch(() => undefined);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    port,
    answer: promise,
    close: async () => {
      signal.removeEventListener('abort', stop);
      server.closeIdleConnections();
      const closed = once(server, 'close');
      server.close();
      server.closeAllConnections();
      await closed;
    },
  };
};
