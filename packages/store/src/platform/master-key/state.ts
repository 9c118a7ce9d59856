/** Keeps a ring in step with the store's record of its master key. */

import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import type { StoreContext } from '../../core/context.ts';
import { StoreNotUsable } from '../../set-up/not-usable.ts';
import { readStoreInfo } from '../../set-up/store-info.ts';
import { type Binding, wrapper } from '../secret/wrap.ts';
import { distinctKeys, type MasterKeyRing, masterKeyId } from './ring.ts';
import type { MasterKeyState } from './row.ts';

export const retiredKeyBinding = (id: string): Binding => ({ purpose: 'retired-key', tenant: '', id });

export const readKeyState = async ({ rows }: StoreContext): Promise<MasterKeyState | undefined> =>
  (await readStoreInfo(rows))?.masterKey;

/**
 * Updates the ring. Returns false for a store whose key was never rotated.
 * @throws StoreNotUsable naming the keys that are needed, if the ring lacks one.
 */
export const followKeyState = async (context: StoreContext, ring: MasterKeyRing): Promise<boolean> => {
  const state = await readKeyState(context);
  // Never drops a key: a value may have been read just before it was re-encrypted.
  ring.keys = distinctKeys([...(ring.reload?.() ?? []), ...ring.keys]);
  if (!state) return false;
  const needed = state.previous
    ? `the keys ${state.id} and ${state.previous} until \`perennial rotate-keys\` has finished`
    : `the key ${state.id}`;
  const masterKeyOf = (id: string): Uint8Array => {
    const key = ring.keys.find((one) => masterKeyId(one) === id);
    if (key) return key;
    throw new StoreNotUsable(
      'masterKey',
      `PERENNIAL_MASTER_KEY is not the key that this store was encrypted with: it has ${ring.keys.map(masterKeyId).join(', ')}, and the store needs ${needed}`,
      `add the key ${id} to PERENNIAL_MASTER_KEY; separate several keys with commas, the newest first`,
    );
  };
  ring.active = masterKeyOf(state.id);
  ring.previous = state.previous === undefined ? undefined : masterKeyOf(state.previous);
  ring.retired = state.retired.map(({ id, wrapped, tickets }) => ({
    key: wrapper(ring).unwrap(retiredKeyBinding(id), wrapped),
    tickets,
  }));
  return true;
};

/** Returns the function that a service calls periodically, so that a rotation can wait for it. */
export const keyFollower = (
  context: StoreContext,
  ring: MasterKeyRing | undefined,
): (() => Promise<void>) => {
  const _id = randomUUID();
  return async () => {
    if (!ring) return;
    // A switch is reported one interval late, when the writes that began before it have ended.
    const encryptsWith = masterKeyId(ring.active);
    await followKeyState(context, ring);
    await context.rows.keyHolders.updateOne(
      { _id },
      {
        $set: { host: hostname(), pid: process.pid, keys: ring.keys.map(masterKeyId), encryptsWith },
        $currentDate: { seenAt: true },
      },
      { upsert: true },
    );
  };
};
