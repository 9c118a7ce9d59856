import type { RetiredKey } from './ring.ts';

/** In `storeInfo`, from the first rotation on. */
export type MasterKeyState = {
  /** Of the key that encrypts. */
  id: string;
  /** The id of the key that an unfinished rotation is replacing. */
  previous?: string;
  retired: { id: string; retiredAt: number; wrapped: string; tickets: RetiredKey['tickets'] }[];
};

/** A running process, with the ids of its master keys. */
export type KeyHolderRow = {
  _id: string;
  host: string;
  pid: number;
  keys: string[];
  encryptsWith: string;
  /** By the server's clock. */
  seenAt: Date;
};
