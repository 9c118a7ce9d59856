/** An object is a version byte, the length and id of its data key, a salt, the AES-256-GCM ciphertext and its tag. */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import type { DataKeyRing } from '../secret/key-ring.ts';
import type { DataKey } from '../secret/port.ts';

const version = 1;
const saltBytes = 32;
const tagBytes = 16;

/** Each object has its own key and nonce, which fit only the attachment `id`. */
const derive = ({ bytes }: DataKey, salt: Uint8Array, id: string): [key: Buffer, nonce: Buffer] => {
  const derived = Buffer.from(hkdfSync('sha256', bytes, salt, `perennial attachment ${id}`, 44));
  return [derived.subarray(0, 32), derived.subarray(32)];
};

export const encryptObject = (key: DataKey, id: string, bytes: Uint8Array): Buffer => {
  const keyId = Buffer.from(key.id);
  const salt = randomBytes(saltBytes);
  const cipher = createCipheriv('aes-256-gcm', ...derive(key, salt, id));
  const header = [Uint8Array.of(version, keyId.length), keyId, salt];
  return Buffer.concat([...header, cipher.update(bytes), cipher.final(), cipher.getAuthTag()]);
};

/** Returns undefined if the object was changed or truncated, or belongs to another attachment. */
export const decryptObject = async (
  keys: DataKeyRing,
  id: string,
  object: Uint8Array,
): Promise<Buffer | undefined> => {
  const saltAt = 2 + (object[1] ?? 0);
  const bodyAt = saltAt + saltBytes;
  if (object[0] !== version || object.length < bodyAt + tagBytes) return undefined;
  const key = await keys.find(new TextDecoder().decode(object.subarray(2, saltAt)));
  if (!key) return undefined;
  const decipher = createDecipheriv('aes-256-gcm', ...derive(key, object.subarray(saltAt, bodyAt), id));
  decipher.setAuthTag(object.subarray(-tagBytes));
  const bytes = decipher.update(object.subarray(bodyAt, -tagBytes));
  try {
    decipher.final();
    return bytes;
  } catch {
    return undefined;
  }
};
