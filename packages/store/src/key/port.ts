import type { Role, Scope } from '@perennial/domain/scope/rules';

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

export interface ApiKeyRepository {
  /**
   * Returns the secret (`pk_` + 256 bit, base64url) this one time; only its SHA-256 is stored. Random unless `secret` is given.
   * `period` gives an auditor's key its audit grant.
   */
  create(scope: Scope, key: KeyDraft & Pick<Scope, 'period'>, secret?: string): Promise<NewKey>;
  /**
   * Revokes the key, and creates one with the same rights and expiry, whose creator is the caller. An owner's
   * authorisation does not carry over. @throws DomainError `identity.conflict` unless the key is active.
   */
  rotate(scope: Scope, id: string, reason: string): Promise<NewKey>;
  /** By secret, whatever its tenant; expiry and revocation are the caller's to judge. */
  find(secret: string): Promise<(ApiKey & Pick<Scope, 'isFeeHidden'>) | undefined>;
  list(scope: Scope): Promise<ApiKey[]>;
  /** Undefined unless the key is one of the scope's customer, and is not revoked. */
  authorise(scope: Scope, id: string, isAuthorised: boolean, reason: string): Promise<ApiKey | undefined>;
  /** Undefined when there is none; revoking again changes nothing. */
  revoke(scope: Scope, id: string, reason: string): Promise<ApiKey | undefined>;
}
