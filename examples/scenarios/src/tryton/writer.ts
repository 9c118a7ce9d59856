/** A user who keeps adding parties and attachments through Tryton's own API, and remembers what Tryton confirmed. */
import { setTimeout as wait } from 'node:timers/promises';
import { z } from 'zod';
import { base64, rpc, signIn } from './api.ts';
import type { TrytonSite } from './sites.ts';

/** An attachment's content is its name. `version` is that of the Tryton that confirmed it. */
export type Written = { table: 'party_party' | 'ir_attachment'; name: string; version: string };

export type Writer = { written: Written[]; lastError: () => unknown; stop: () => Promise<void> };

export const runningVersion = ({ url }: TrytonSite): Promise<string> =>
  rpc(url, 'common.server.version', [], z.string());

export const startWriter = (site: TrytonSite): Writer => {
  const url = `${site.url}/${site.id}/`;
  const written: Written[] = [];
  let session: string | undefined;
  let lastError: unknown;
  let isStopped = false;

  const write = async (name: string): Promise<void> => {
    session ??= await signIn(url);
    const version = await runningVersion(site);
    const create = (model: string, values: object) =>
      rpc(url, `model.${model}.create`, [[values], {}], z.tuple([z.int()]), session);
    const [party] = await create('party.party', { name });
    written.push({ table: 'party_party', name, version });
    await create('ir.attachment', {
      name,
      resource: `party.party,${party}`,
      data: { __class__: 'bytes', base64: base64(name) },
    });
    written.push({ table: 'ir_attachment', name, version });
  };
  const loop = async (): Promise<void> => {
    for (let n = 1; !isStopped; n += 1) {
      // Tryton is down during an upgrade, and a rollback discards the session.
      await write(`客户 ${n}`).catch((error: unknown) => {
        lastError = error;
        session = undefined;
      });
      await wait(2_000);
    }
  };
  const running = loop();
  return {
    written,
    lastError: () => lastError,
    stop: () => {
      isStopped = true;
      return running;
    },
  };
};
