/** Signing keys of agents and the vendor: Ed25519, base64 DER. */
import { createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto';

export type KeyPair = { publicKey: string; privateKey: string };

export const newKeyPair = (): KeyPair => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519', {
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'pkcs8', format: 'der' },
  });
  return { publicKey: publicKey.toString('base64'), privateKey: privateKey.toString('base64') };
};

const der = (key: string): Buffer => Buffer.from(key, 'base64');

export const signText = (text: string, privateKey: string): string =>
  sign(
    null,
    Buffer.from(text),
    createPrivateKey({ key: der(privateKey), format: 'der', type: 'pkcs8' }),
  ).toString('base64');

export const isSignedBy = (publicKey: string, text: string, signature: string | null | undefined): boolean =>
  typeof signature === 'string' &&
  verify(
    null,
    Buffer.from(text),
    createPublicKey({ key: der(publicKey), format: 'der', type: 'spki' }),
    Buffer.from(signature, 'base64'),
  );
