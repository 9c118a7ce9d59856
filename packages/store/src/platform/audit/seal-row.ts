import type { Leaf } from '@perennial/domain/platform/audit/leaf';

/** The state of a tenant's Merkle tree. Written only in a transaction that reads it first. */
export type LogRow = {
  /** The tenant. */
  _id: string;
  size: number;
  /** Roots of the perfect subtrees, largest first, hex. */
  peaks: string[];
  /** The sealer's lease, valid to `until` (epoch ms). `epoch` increments with each new holder. */
  holder: string;
  until: number;
  epoch: number;
  /** The tree has grown since the last checkpoint. */
  unsigned: boolean;
  /** Number of the last recorded restore, if any. Included in all later checkpoints. */
  restored?: number;
};

/** `{tenant}/{index}`: up to 256 leaves in their order; `id` is the row in `audit`. Only the last tile still grows. */
export type TileRow = { _id: string; tenant: string; index: number; entries: (Leaf & { id: string })[] };

/** By tenant. `box` is wrapped by the vendor's master key; see `secrets/wrap.ts`. */
export type SealKeyRow = {
  _id: string;
  tenant: string;
  name: string;
  publicKey: string;
  box: string;
  /** Oldest first. `id` names the run, which rotates each key once however often it is resumed. */
  rotations?: { id: string; note: string }[];
  /** Written with each checkpoint, so that signing one conflicts with a rotation. */
  signedSize?: number;
};
