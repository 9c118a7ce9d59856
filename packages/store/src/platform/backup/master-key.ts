/** Which master key a backup is made with, and which keys a restored store has. */

import { verifierText } from '@perennial/domain/platform/audit/note';
import { contextOf, withClient } from '../../core/bulk-client.ts';
import type { StoreContext } from '../../core/context.ts';
import { StoreNotUsable } from '../../set-up/not-usable.ts';
import { sealKeyBinding } from '../audit/seal-key.ts';
import type { SealKeyRow } from '../audit/seal-row.ts';
import { rewrapStore } from '../master-key/rewrap.ts';
import { type MasterKey, ringOf } from '../master-key/ring.ts';
import type { MasterKeyState } from '../master-key/row.ts';
import { followKeyState, readKeyState } from '../master-key/state.ts';
import { opens } from '../secret/wrap.ts';

/**
 * Also makes the store's key the ring's active one. A store that has sealed nothing yet accepts any key; one tenant's key
 * that opens is proof enough.
 */
export const requireMasterKey = async (store: StoreContext, masterKey: MasterKey): Promise<void> => {
  const ring = ringOf(masterKey);
  if (await followKeyState(store, ring)) return;
  const rows = await store.rows.sealKeys.find().limit(5).toArray();
  if (rows.length === 0) return;
  const key = ring.keys.find((one) =>
    rows.some(({ tenant, box }) => opens(one, sealKeyBinding(tenant), box)),
  );
  if (!key)
    throw new StoreNotUsable(
      'masterKey',
      'The store was encrypted with another master key, so it belongs to another installation',
      'check --data, MONGODB_URI and PERENNIAL_MASTER_KEY; to restore on a new machine, use an empty folder or database',
    );
  ring.active = key;
};

/** Of the given keys, the one that the store encrypts with now. */
export const activeMasterKey = async (uri: string, masterKey: MasterKey): Promise<Uint8Array> => {
  const ring = ringOf(masterKey);
  if (ring.keys.length > 1) await withClient(uri, (client) => requireMasterKey(contextOf(client), ring));
  return ring.active;
};

/** Grows at the start and at the end of each rotation. */
const progressOf = (state: MasterKeyState | undefined): number =>
  2 * (state?.retired.length ?? 0) + (state?.previous ? 1 : 0);

const succeeds = (later: SealKeyRow, { name, publicKey, rotations = [] }: SealKeyRow): boolean => {
  const from = verifierText({ name, key: Buffer.from(publicKey, 'base64') });
  return later.rotations?.[rotations.length]?.note.includes(`\nfrom ${from}\n`) ?? false;
};

/**
 * Runs `prepare`, and carries the rotations since the backup over to the restored store, so that a restore does not put
 * a retired key back into use. Afterwards the ring is that of the restored store.
 */
export const withCurrentKeys = async <T>(
  { replaced, restored }: Record<'replaced' | 'restored', StoreContext>,
  { masterKey, signingKeys = [] }: { masterKey: MasterKey; signingKeys?: readonly SealKeyRow[] | undefined },
  prepare: () => Promise<T>,
): Promise<T> => {
  const ring = ringOf(masterKey);
  const { storeInfo, sealKeys } = restored.rows;
  await requireMasterKey(restored, ring);
  const current = await readKeyState(replaced);
  if (progressOf(current) > progressOf(await readKeyState(restored))) {
    await storeInfo.updateOne(
      { _id: 'store' },
      { $set: { masterKey: current }, $unset: { keyCheck: 1 } },
      { upsert: true },
    );
    await followKeyState(restored, ring);
  }
  for (const row of [...(await replaced.rows.sealKeys.find().toArray()), ...signingKeys]) {
    const old = await sealKeys.findOne({ _id: row._id });
    if (old && succeeds(row, old) && opens(ring, sealKeyBinding(row.tenant), row.box))
      await sealKeys.replaceOne({ _id: row._id }, row);
  }
  const result = await prepare();
  if (ring.keys.length > 1) await rewrapStore(restored.rows, ring);
  return result;
};
