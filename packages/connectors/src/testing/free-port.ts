import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';

export const portOf = (server: Server): number => {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server listens on no port');
  return address.port;
};

const isFree = async (port: number): Promise<boolean> => {
  const server = createServer();
  const free = await new Promise<boolean>((resolve) => {
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => resolve(true));
  });
  if (free) await new Promise((resolve) => server.close(resolve));
  return free;
};

/**
 * A loopback port nobody listens on now. Below the range from which systems draw outgoing ports: of those any connection
 * might take it before its server is there, or while that is started again.
 */
export const freePort = async (): Promise<number> => {
  for (;;) {
    const port = randomInt(7_000, 10_000);
    if (await isFree(port)) return port;
  }
};

/**
 * Starts a server on a port of its own, and on another where somebody else took that in between. `start` rejects with the
 * last words of the server.
 */
export const onFreePort = async <T>(start: (port: number) => Promise<T>): Promise<T> => {
  for (let left = 3; ; left--) {
    try {
      return await start(await freePort());
    } catch (error) {
      if (left === 0 || !/address already in use|create any TCP/i.test(String(error))) throw error;
    }
  }
};
