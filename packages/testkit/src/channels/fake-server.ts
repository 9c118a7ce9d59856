import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export type FakeRequest = { method: string; url: URL; headers: IncomingHttpHeaders; body: string };

/** An HTTP server on a free local port. While `state.isDown` is set, it answers as a provider's gateway does in an outage. */
export const fakeServer = async (handle: (request: FakeRequest) => Response) => {
  const state = { isDown: false };
  const server = createServer(async (request, response) => {
    const { method = '', url = '', headers } = request;
    const given = { method, url: new URL(url, `http://${headers.host}`), headers, body: await text(request) };
    const answer = state.isDown ? new Response('Bad Gateway', { status: 502 }) : handle(given);
    response
      .writeHead(answer.status, [...answer.headers].flat())
      .end(Buffer.from(await answer.arrayBuffer()));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  return { host, url: `http://${host}`, state, close };
};

/** Whether one more would exceed any of the `[count, seconds]` limits. */
export const isOver = (
  earlier: readonly { at: number }[],
  now: number,
  limits: readonly [number, number][],
): boolean =>
  limits.some(([count, seconds]) => earlier.filter(({ at }) => at > now - seconds * 1000).length >= count);
