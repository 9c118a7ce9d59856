/** Lets the workers have the staging server started when a plan first needs it. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { prepareStaging } from './daemons/staging.ts';
import type { Place } from './place.ts';
import { awaitReady, StartFailure } from './process/await-ready.ts';
import type { Family } from './process/family.ts';

/** A POST to `url`, which is secret, returns the server's URL, or 503 with the cause. Await `close` before stopping the family. */
export type StagingStarter = { url: string; close: () => Promise<void> };

export const stagingStarter = async (
  family: Family,
  place: Place,
  port: number,
  log: (line: string) => void,
): Promise<StagingStarter> => {
  const closing = new AbortController();
  const start = async (): Promise<string> => {
    const { spec, url } = await prepareStaging(place, port);
    closing.signal.throwIfAborted();
    const child = family.add(spec);
    await awaitReady(child, closing.signal).catch(async (error: unknown) => {
      await family.remove(child);
      throw error;
    });
    return url;
  };
  let started: Promise<string> | undefined;
  const path = `/${randomUUID()}`;
  const server = createServer(async (request, response) => {
    if (request.method !== 'POST' || request.url !== path) return void response.writeHead(404).end();
    try {
      started ??= start();
      response.end(await started);
    } catch (error) {
      started = undefined;
      const why = error instanceof Error ? error.message : String(error);
      log(`failed to start the staging server: ${why}\n${error instanceof StartFailure ? error.detail : ''}`);
      const isDenied = process.getuid?.() === 0 && why.includes('EACCES');
      response
        .writeHead(503)
        .end(
          isDenied
            ? 'the user nobody cannot run PostgreSQL from its folder; run Perennial as an ordinary user'
            : why,
        );
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`,
    close: async () => {
      closing.abort();
      server.close().closeAllConnections();
      await Promise.allSettled([started]);
    },
  };
};
