import { createCipheriv, createDecipheriv, createSecretKey, type KeyObject, randomBytes } from 'node:crypto';
import type { Payload } from '@temporalio/common';
import { frame, unframe } from './frame.ts';
import { PayloadRefusedError, type TenantKey } from './keys.ts';

const cipher = 'aes-256-gcm';
const nonceBytes = 12;
const tagBytes = 16;
const encoding = Buffer.from('binary/encrypted');

/**
 * Bound to the tenant and the key, not to the workflow: Temporal UI names no workflow when it asks for a payload in
 * clear, and an activity that is completed from outside may know none either.
 */
const boundTo = ({ tenant, id }: TenantKey): Buffer =>
  Buffer.from(JSON.stringify(['payload', 1, tenant, id]));

/** Made of the bytes anew each time, the key would cost more than what is done with it. */
const prepared = new WeakMap<TenantKey, { secret: KeyObject; bound: Buffer }>();
const prepare = (key: TenantKey) => {
  const ready = prepared.get(key) ?? { secret: createSecretKey(key.bytes), bound: boundTo(key) };
  prepared.set(key, ready);
  return ready;
};

/** Data: nonce (12 bytes), ciphertext, tag (16 bytes). The payload's own metadata is inside. */
export const sealPayload = (payload: Payload, key: TenantKey): Payload => {
  const nonce = randomBytes(nonceBytes);
  const { secret, bound } = prepare(key);
  const sealing = createCipheriv(cipher, secret, nonce, { authTagLength: tagBytes }).setAAD(bound);
  const body = sealing.update(frame(payload));
  return {
    metadata: { encoding, 'encryption-key-id': Buffer.from(key.id) },
    data: new Uint8Array(Buffer.concat([nonce, body, sealing.final(), sealing.getAuthTag()])),
  };
};

/** The id of the key a payload was sealed with; undefined when it was not sealed. */
export const sealedWith = ({ metadata }: Payload): string | undefined => {
  const how = metadata?.encoding;
  if (!how || !encoding.equals(how)) return undefined;
  return Buffer.from(metadata['encryption-key-id'] ?? []).toString();
};

/** @throws PayloadRefusedError when the bytes are not what was sealed with this key. */
export const openPayload = ({ data }: Payload, key: TenantKey): Payload => {
  const bytes = Buffer.from(data ?? []);
  if (bytes.length < nonceBytes + tagBytes)
    throw new PayloadRefusedError('An encrypted payload is cut short');
  const { secret, bound } = prepare(key);
  const opening = createDecipheriv(cipher, secret, bytes.subarray(0, nonceBytes), {
    authTagLength: tagBytes,
  });
  opening.setAAD(bound).setAuthTag(bytes.subarray(-tagBytes));
  try {
    const body = opening.update(bytes.subarray(nonceBytes, -tagBytes));
    return unframe(Buffer.concat([body, opening.final()]));
  } catch (cause) {
    throw new PayloadRefusedError(`An encrypted payload does not fit its key ${key.id}`, { cause });
  }
};
