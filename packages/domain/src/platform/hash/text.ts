import { createHash } from 'node:crypto';

/** SHA-256 in hex of a sealed text; `sha256sum` says the same of the file. */
export const textHash = (text: string | Uint8Array): string =>
  createHash('sha256').update(text).digest('hex');
