import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { type MasterKey, ringOf } from '../master-key/ring.ts';

const cipher = 'aes-256-gcm';
const nonceBytes = 12;
const tagBytes = 16;

export type Purpose =
  | 'data-key'
  | 'secret'
  | 'signing-key'
  | 'webhook-secret'
  | 'migration-job'
  | 'agent-key'
  | 'channel'
  | 'retired-key'
  | 'key-check';

/** What a wrapped value is for: moved to another row or collection it no longer opens. `id` is unique in its tenant. */
export type Binding = { purpose: Purpose; tenant: string; id: string };

export type Wrapper = {
  /** Answers nonce (12 bytes), ciphertext, tag (16 bytes) as base64; readable only for the same binding. */
  wrap(binding: Binding, bytes: Uint8Array): string;
  /** @throws Error when it was wrapped for something else, with another master key, or was changed since. */
  unwrap(binding: Binding, wrapped: string): Uint8Array;
};

const boundTo = ({ purpose, tenant, id }: Binding): Buffer =>
  Buffer.from(JSON.stringify(['wrapped', 2, purpose, tenant, id]));

/** Undefined if no key authenticates the value. */
const decrypt = (master: MasterKey, binding: Binding, bytes: Buffer): Uint8Array | undefined => {
  if (bytes.length < nonceBytes + tagBytes) return undefined;
  const withKey = (key: Uint8Array): Uint8Array[] => {
    const opening = createDecipheriv(cipher, key, bytes.subarray(0, nonceBytes), { authTagLength: tagBytes });
    opening.setAAD(boundTo(binding)).setAuthTag(bytes.subarray(-tagBytes));
    const body = opening.update(bytes.subarray(nonceBytes, -tagBytes));
    try {
      return [new Uint8Array(Buffer.concat([body, opening.final()]))];
    } catch {
      // The authentication tag does not match.
      return [];
    }
  };
  return ringOf(master).keys.flatMap(withKey)[0];
};

export const opens = (master: MasterKey, binding: Binding, wrapped: string): boolean =>
  decrypt(master, binding, Buffer.from(wrapped, 'base64')) !== undefined;

/** Encrypts the tenants' keys and secrets with the master key, each bound to what it is for. */
export const wrapper = (master: MasterKey): Wrapper => ({
  wrap: (binding, bytes) => {
    const nonce = randomBytes(nonceBytes);
    const sealing = createCipheriv(cipher, ringOf(master).active, nonce, { authTagLength: tagBytes });
    sealing.setAAD(boundTo(binding));
    const body = sealing.update(bytes);
    return Buffer.concat([nonce, body, sealing.final(), sealing.getAuthTag()]).toString('base64');
  },
  unwrap: (binding, wrapped) => {
    const bytes = Buffer.from(wrapped, 'base64');
    if (bytes.length < nonceBytes + tagBytes) throw new Error('A wrapped key or secret is cut short');
    const clear = decrypt(master, binding, bytes);
    if (!clear) throw new Error('A wrapped key or secret does not fit its place and PERENNIAL_MASTER_KEY');
    return clear;
  },
});
