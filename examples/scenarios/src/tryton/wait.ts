import { setTimeout as wait } from 'node:timers/promises';
import { isThere, type Signer, sign } from '@perennial/legacy-erp/demo/http';
import { say } from '@perennial/legacy-erp/demo/program';
import type { LiveSite } from './world.ts';

const limitMs = 20 * 60_000;

/** Polls until `find` returns something. */
export const until = async <T>(what: string, find: () => Promise<T | undefined | false>): Promise<T> => {
  for (const end = Date.now() + limitMs; Date.now() < end; await wait(1_000)) {
    const found = await find();
    if (found) return found;
  }
  throw new Error(`Timed out waiting for ${what}`);
};

export const signedBy = async (approval: string, ...signers: Signer[]): Promise<void> => {
  for (const signer of signers) {
    await until(approval, () => isThere(signer, approval));
    await sign(signer, approval);
    say(`${approval} is signed by ${signer.person.email}`);
  }
};

/** Returns once the site's user has saved this many more records. */
export const moreWrites = async ({ id, writer }: LiveSite, count: number): Promise<void> => {
  const wanted = writer.written.length + count;
  for (const end = Date.now() + 120_000; writer.written.length < wanted; await wait(200))
    if (Date.now() > end) throw new Error(`The user of ${id} cannot write: ${writer.lastError()}`);
};
