import type { JobKind } from '@perennial/domain/delivery/migration/job/rules';
import type { Actor } from '@perennial/domain/scope/rules';

export type JobRow = {
  /** `{tenant}/{id}` */
  _id: string;
  tenant: string;
  customer?: string;
  kind: JobKind;
  no?: string;
  by: Pick<Actor, 'id' | 'kind'>;
  /** Encrypted JSON: data from a customer's database is never stored in plain text. */
  question: string;
  answer?: string;
  requestId: string;
  createdAt: number;
  expiresAt: Date;
};

/** Long enough for a client to retry an unanswered request. */
export const jobRetentionMs = 86_400_000;
