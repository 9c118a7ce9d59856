import type { Procedure } from '../access/rules.ts';

/** Who must do what, by when. Signatures are not among these, because each approval names its own signers. */
export type Task = {
  /** What is to be done, such as `estimate`. */
  action: string;
  owner?: string | undefined;
  /** Without an owner, anybody who has this permission. Default: the record type's write permission. */
  permission?: Procedure;
  /** The last day, as YYYY-MM-DD. */
  dueOn?: string | undefined;
  /** For a deadline with a time of day, in epoch ms. */
  dueAt?: number | undefined;
};
