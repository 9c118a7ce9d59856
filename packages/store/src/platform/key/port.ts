import type { Role } from '@perennial/domain/scope/rules';

export type ApiKey = {
  id: string;
  tenant: string;
  customer?: string;
  role: Role;
  /** The person it acts as, where there is one. */
  person?: string;
  /**
   * The person who created it, followed by the creators of the key that was used to do so. It ends with each of them.
   * Absent for a key that the operator created.
   */
  createdBy?: string[];
  name: string;
  /** The customer's owner has allowed it to consent, sign, answer and confirm as `person`. */
  authorised?: { by: string; at: number };
  /** The set-up key of a new vendor. */
  setup?: true;
  /** The mail gateway that it belongs to. It can only submit mail. */
  channel?: string;
  /** The secret in the URL of a person's on-call calendar. It can call nothing. */
  feed?: true;
  /** First characters of the key, for lists; never enough to use it. */
  prefix: string;
  createdAt: number;
  expiresAt: number;
  revokedAt?: number;
};

export type KeyDraft = Omit<ApiKey, 'id' | 'tenant' | 'prefix' | 'createdBy' | 'createdAt' | 'revokedAt'>;

export type NewKey = { secret: string; key: ApiKey };
