/**
 * Layout of an audit bundle, a self-contained proof of a log's events:
 * - `bundle.note`: the signed manifest; see `statement.ts`
 * - `key.txt`: the tenant's public key in C2SP format
 * - `key-rotations.txt`: the chain from its first key to that one, one base64 line each, if it was rotated
 * - `checkpoints.txt`: all signed checkpoints up to its size, one base64 line each
 * - `restores.jsonl`: events that record losses, if the log was restored from a backup
 * - `tile/...`: the Merkle tree as C2SP tlog-tiles
 * - `leaves/NNNNNN.txt`: event hash and customer tag (`-` for none) of each leaf in range
 * - `events/NNNNNN.jsonl`: the events as canonical JSON, in leaf order
 * - `values/NNNNNN.jsonl`: committed texts with their salts, except erased ones
 * The n-th event belongs to the reader's n-th leaf, so omitting, adding or moving one causes a hash mismatch.
 */
export const paths = {
  statement: 'bundle.note',
  key: 'key.txt',
  rotations: 'key-rotations.txt',
  checkpoints: 'checkpoints.txt',
  restores: 'restores.jsonl',
} as const;

/** Leaves of one part of `leaves/` and `events/`. */
export const partSize = 4_096;

const named = (part: number): string => String(part).padStart(6, '0');
export const leavesPath = (part: number): string => `leaves/${named(part)}.txt`;
export const eventsPath = (part: number): string => `events/${named(part)}.jsonl`;
export const valuesPath = (part: number): string => `values/${named(part)}.jsonl`;

/** Parts that hold leaves of `[from, to)`, each with the part of the range that lies in it. */
export const partsOf = ({ from, to }: Range): { part: number; from: number; to: number }[] => {
  const parts: { part: number; from: number; to: number }[] = [];
  for (let at = from; at < to;) {
    const part = Math.floor(at / partSize);
    const end = Math.min(to, (part + 1) * partSize);
    parts.push({ part, from: at, to: end });
    at = end;
  }
  return parts;
};

export type Range = { from: number; to: number };
