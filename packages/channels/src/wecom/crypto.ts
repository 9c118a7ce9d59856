/** WeCom's callback encryption: AES-256-CBC with 32-byte PKCS#7 padding, signed with SHA-1. */
import { createCipheriv, createDecipheriv, createHash, randomBytes, timingSafeEqual } from 'node:crypto';

export type CallbackKeys = { token: string; encodingAesKey: string; corpId: string };
export type Signed = { signature: string; timestamp: string; nonce: string; encrypted: string };

export class CallbackRefused extends Error {
  readonly reason: 'signature' | 'stale' | 'malformed' | 'receiver';

  constructor(reason: CallbackRefused['reason']) {
    super(`WeCom callback refused: ${reason}`);
    this.reason = reason;
  }
}

/** How far a callback's timestamp may be from our clock. WeCom's own retries come within seconds. */
export const maxSkewMs = 300_000;

const blockBytes = 32;
/** The plain text is 16 random bytes, the message's length in 4, the message, and the receiver's id. */
const headBytes = 20;

export const signatureOf = (token: string, timestamp: string, nonce: string, encrypted: string): string =>
  createHash('sha1').update([token, timestamp, nonce, encrypted].sort().join('')).digest('hex');

const cipherArguments = ({ encodingAesKey }: CallbackKeys) => {
  const key = Buffer.from(`${encodingAesKey}=`, 'base64');
  return ['aes-256-cbc', key, key.subarray(0, 16)] as const;
};

const decrypt = (keys: CallbackKeys, encrypted: string): string => {
  const bytes = Buffer.from(encrypted, 'base64');
  if (bytes.length === 0 || bytes.length % 16 !== 0) throw new CallbackRefused('malformed');
  const decipher = createDecipheriv(...cipherArguments(keys)).setAutoPadding(false);
  const padded = Buffer.concat([decipher.update(bytes), decipher.final()]);
  const padding = padded.at(-1) ?? 0;
  const isPadded =
    padding >= 1 && padding <= blockBytes && padded.subarray(-padding).every((b) => b === padding);
  const plain = padded.subarray(0, -padding);
  if (!isPadded || plain.length < headBytes) throw new CallbackRefused('malformed');
  const end = headBytes + plain.readUInt32BE(16);
  if (end > plain.length) throw new CallbackRefused('malformed');
  if (plain.subarray(end).toString() !== keys.corpId) throw new CallbackRefused('receiver');
  return plain.subarray(headBytes, end).toString();
};

/** The signature is checked first, so that nothing unsigned is decrypted. @throws CallbackRefused */
export const openCallback = (
  keys: CallbackKeys,
  { signature, timestamp, nonce, encrypted }: Signed,
  now: number,
): string => {
  const expected = Buffer.from(signatureOf(keys.token, timestamp, nonce, encrypted));
  const given = Buffer.from(signature);
  if (given.length !== expected.length || !timingSafeEqual(given, expected))
    throw new CallbackRefused('signature');
  if (!(Math.abs(now - Number(timestamp) * 1000) <= maxSkewMs)) throw new CallbackRefused('stale');
  return decrypt(keys, encrypted);
};

export const encrypt = (keys: CallbackKeys, message: string, random: Buffer = randomBytes(16)): string => {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(Buffer.byteLength(message));
  const plain = Buffer.concat([random, length, Buffer.from(message), Buffer.from(keys.corpId)]);
  const padding = blockBytes - (plain.length % blockBytes);
  const cipher = createCipheriv(...cipherArguments(keys)).setAutoPadding(false);
  const padded = Buffer.concat([plain, Buffer.alloc(padding, padding)]);
  return Buffer.concat([cipher.update(padded), cipher.final()]).toString('base64');
};
