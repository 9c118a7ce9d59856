/** A tenant's Ed25519 log key and customer tag secret, encrypted at rest with the master key. */
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
} from 'node:crypto';
import { rotationNote, withRotations } from '@perennial/domain/platform/audit/key-rotation';
import { tagOf } from '@perennial/domain/platform/audit/leaf';
import { signNote } from '@perennial/domain/platform/audit/note';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { type MasterKey, ringOf } from '../master-key/ring.ts';
import { type Binding, wrapper } from '../secret/wrap.ts';
import { appendAudit } from './append.ts';
import { type Cause, entryOf } from './entry.ts';
import type { SealKey } from './seal-port.ts';
import type { SealKeyRow } from './seal-row.ts';

const secretBytes = 32;

export const sealKeyBinding = (tenant: string): Binding => ({ purpose: 'signing-key', tenant, id: 'log' });

/** @throws Error if the master key is wrong or the row was moved to another tenant. */
const unlock = (master: MasterKey, { tenant, box }: SealKeyRow): Buffer => {
  try {
    return Buffer.from(wrapper(master).unwrap(sealKeyBinding(tenant), box));
  } catch (cause) {
    throw new Error(`the master key does not open the sealing key of ${tenant}`, { cause });
  }
};

const publicKeyOf = (privateKey: KeyObject): string =>
  createPublicKey(privateKey).export({ format: 'der', type: 'spki' }).subarray(-32).toString('base64');

const asKey = (row: SealKeyRow, master: MasterKey): SealKey => {
  const secret = unlock(master, row);
  const privateKey = createPrivateKey({ key: secret.subarray(secretBytes), format: 'der', type: 'pkcs8' });
  const rotations = row.rotations?.map(({ note }) => note);
  const verifier = withRotations(
    { name: row.name, key: Buffer.from(row.publicKey, 'base64') },
    rotations ?? [],
  );
  if (!verifier || publicKeyOf(privateKey) !== row.publicKey)
    throw new Error(`the stored public keys of the audit log of ${row.tenant} were altered`);
  return {
    verifier,
    rotations,
    sign: (text) => signNote(text, verifier, privateKey),
    tag: (customer) => tagOf(secret.subarray(0, secretBytes), customer),
  };
};

const make = (
  tenant: string,
  master: MasterKey,
  tagSecret: Uint8Array = randomBytes(secretBytes),
): SealKeyRow => {
  const { privateKey } = generateKeyPairSync('ed25519');
  const secret = Buffer.concat([tagSecret, privateKey.export({ format: 'der', type: 'pkcs8' })]);
  return {
    _id: tenant,
    tenant,
    name: `perennial/${tenant}`,
    publicKey: publicKeyOf(privateKey),
    box: wrapper(master).wrap(sealKeyBinding(tenant), secret),
  };
};

/** Gets or creates the key. Concurrent callers receive the same one. */
export const sealKey = async (
  { rows, transact, now }: StoreContext,
  tenant: string,
  master: MasterKey,
): Promise<SealKey> => {
  const { length } = ringOf(master).active;
  if (length !== 32) throw new RangeError(`a master key has 32 bytes, not ${length}`);
  const stored = await rows.sealKeys.findOne({ _id: tenant }, { readConcern: { level: 'majority' } });
  if (stored) return asKey(stored, master);
  const row = await transact(async (session) => {
    const found = await rows.sealKeys.findOne({ _id: tenant }, { session });
    if (found) return found;
    const made = make(tenant, master);
    await rows.sealKeys.insertOne(made, { session });
    const { name, publicKey } = made;
    await appendAudit(rows, session, [
      {
        tenant,
        stream: `sealing-key/${tenant}`,
        at: new Date(now()).toISOString(),
        actor: { id: 'sealer', kind: 'system' },
        action: 'sealing-key.created',
        record: { type: 'sealing-key', id: tenant, rev: 1, hash: hashOf({ name, publicKey }) },
        changes: [{ path: '/publicKey', old: null, new: publicKey }],
        cause: {},
      },
    ]);
    return made;
  });
  return asKey(row, master);
};

/** Replaces the key, unless this `rotation` already has. The tag secret stays, because the leaves depend on it. */
export const rotateSealKey = (
  { rows, transact, now }: StoreContext,
  cause: Cause,
  master: MasterKey,
  { rotation: id, reason }: { rotation: string; reason: string },
): Promise<SealKeyRow> =>
  transact(async (session) => {
    const { tenant } = cause;
    const old = await rows.sealKeys.findOne({ _id: tenant }, { session });
    if (!old) throw new Error(`${tenant} has no audit signing key`);
    const { rotations = [] } = old;
    if (rotations.some((one) => one.id === id)) return old;
    const made = make(tenant, master, unlock(master, old).subarray(0, secretBytes));
    const { size = 0, restored = 0 } = (await rows.logs.findOne({ _id: tenant }, { session })) ?? {};
    const note = rotationNote(asKey(old, master), asKey(made, master), { size, restored });
    const row = { ...made, rotations: [...rotations, { id, note }] };
    await rows.sealKeys.replaceOne({ _id: tenant }, row, { session });
    const { name, publicKey } = row;
    await appendAudit(rows, session, [
      entryOf(cause, {
        type: 'sealing-key',
        id: tenant,
        action: 'sealing-key.rotated',
        at: now(),
        rev: row.rotations.length + 1,
        record: { name, publicKey },
        changes: [{ path: '/publicKey', old: old.publicKey, new: publicKey }],
        reason,
      }),
    ]);
    return row;
  });
