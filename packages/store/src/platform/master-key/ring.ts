/** The master keys of a process. During a rotation there are two: both decrypt, and the store names the one that encrypts. */
import { createHash } from 'node:crypto';

/** Identifies a key in messages and in the audit log, without revealing it. */
export const masterKeyId = (key: Uint8Array): string =>
  createHash('sha256').update('perennial master key\n').update(key).digest('hex').slice(0, 12);

/** `tickets`: each tenant's newest ticket number when the key was retired. */
export type RetiredKey = { key: Uint8Array; tickets: { tenant: string; newest: number }[] };

export type MasterKeyRing = {
  /** In the configured order. */
  keys: readonly Uint8Array[];
  /** Encrypts. Checking the store sets this field and the next two. */
  active: Uint8Array;
  /** The key that an unfinished rotation is replacing. */
  previous?: Uint8Array | undefined;
  /** These decrypt nothing. They verify the tokens in mails that were sent earlier. */
  retired: readonly RetiredKey[];
  /** Returns keys that may have been added since the process started. */
  reload?: () => Uint8Array[];
};

/** One key of 32 bytes, or a ring. */
export type MasterKey = Uint8Array | MasterKeyRing;

export const isSameKey = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

export const distinctKeys = (keys: readonly Uint8Array[]): Uint8Array[] =>
  keys.filter((key, index) => keys.findIndex((other) => isSameKey(key, other)) === index);

/** Until the store has been checked, the last key encrypts: it is the old one, which every process has. */
export const masterKeyRing = (keys: readonly Uint8Array[]): MasterKeyRing => {
  const active = keys.at(-1);
  if (!active) throw new RangeError('a master key ring needs a key');
  return { keys: distinctKeys(keys), active, retired: [] };
};

export const ringOf = (master: MasterKey): MasterKeyRing =>
  master instanceof Uint8Array ? masterKeyRing([master]) : master;

/** Parses a value of PERENNIAL_MASTER_KEY. Undefined unless every key is 32 bytes in base64. */
export const parseMasterKey = (text = ''): MasterKey | undefined => {
  const keys = text.split(',').map((key) => Buffer.from(key, 'base64'));
  if (keys.some(({ length }) => length !== 32)) return undefined;
  return keys.length === 1 ? keys[0] : masterKeyRing(keys);
};

/** Returns the ticket of a mailed token. A retired key is accepted only for the tickets that existed in its time. */
export const ticketByAnyKey = (
  master: MasterKey,
  tenant: string,
  ticketBy: (key: Uint8Array) => string | undefined,
): string | undefined => {
  const { keys, retired } = ringOf(master);
  for (const { key, tickets } of retired) {
    const no = ticketBy(key);
    if (no === undefined) continue;
    const newest = tickets.find((one) => one.tenant === tenant)?.newest ?? 0;
    return Number(no.replace(/^\D+/, '')) <= newest ? no : undefined;
  }
  return keys.flatMap((key) => ticketBy(key) ?? [])[0];
};
