import type { Action } from '../access/matrix.ts';

export const taskActions = [
  'accept',
  'acknowledge',
  'answer',
  'approve',
  'attend',
  'carry-out',
  'check-in',
  'close',
  'complete',
  'confirm',
  'consent',
  'contact',
  'resend',
  'judge',
  'cut-over',
  'request-sign-off',
  'decide',
  'deliver',
  'end',
  'estimate',
  'evaluate',
  'handle',
  'learn',
  'read',
  'reply',
  'report',
  'resolve',
  'resume',
  'review',
  'sign',
  'start',
  'submit',
  'take',
  'teach',
  'triage',
  'unblock',
  'update-document',
  'verify',
  'wait',
  'write',
] as const;
export type TaskAction = (typeof taskActions)[number];

/** Who must do what, by when. A record lists no signatures, because each approval names its own signers. */
export type Task = {
  action: TaskAction;
  owner?: string | undefined;
  /** Without an owner, anybody who has this permission. Default: the record type's write permission. */
  permission?: Action;
  /** The last day, as YYYY-MM-DD. */
  dueOn?: string | undefined;
  /** For a deadline with a time of day, in epoch ms. */
  dueAt?: number | undefined;
  /** Periodic work, which the inbox lists only when its date is near. */
  recurs?: true;
};
