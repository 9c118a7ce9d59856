import type { Challenge, Signature } from '@perennial/domain/platform/signature/rules';

/** What the store knows of a signature: the row as it is now, and what was written down when it was made. */
export type Evidence = {
  signature: Signature;
  /** Hash of the row, from the audit event of its making; absent where nobody made it. */
  recordedHash?: string;
  /** Hash of the row as it is now. */
  hash: string;
  challenge?: Challenge & { usedBy?: string };
};
