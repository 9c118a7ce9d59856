/** Persons as they sign in and act: logins, sessions, roles, training and one-time links. */

import type { PasskeyFault } from '@perennial/domain/platform/people/passkey';
import type { RoleGrant } from '@perennial/domain/platform/people/roles';
import type { Role, Scope } from '@perennial/domain/scope/rules';

export type { Cause } from '../audit/entry.ts';

/** An account belongs to one person of one tenant; a person may have two. */
export type Login = {
  account: string;
  tenant: string;
  person: string;
  customer?: string;
  email: string;
  lockedUntil?: number;
  signingSuspended?: { since: number; by: string; reason: string };
};

export type SecretChange =
  'passwordChosen' | 'passwordChanged' | 'totpEnrolled' | 'totpForgotten' | 'passwordRevoked';

export type SignInFailure = 'wrong-password' | 'wrong-totp' | 'replayed-totp' | PasskeyFault;

/** One of a customer's listed people who neither signs nor administers. A contact's `id` is derived from the address. */
export type Clerk = {
  tenant: string;
  customer: string;
  id: string;
  name: string;
  email: string;
  phone?: string;
  /** Set if only these sites list them. */
  sites?: readonly string[];
  /** An owner who has not enrolled sees the fee, but has no other right of that role. */
  seesFee?: true;
};

export type KnownSession = {
  id: string;
  tenant: string;
  person: string;
  account: string;
  customer?: string;
  /** In force now, the one the person acts in first. */
  roles: readonly Role[];
  isFeeHidden?: true;
  /** Set if a mailed code alone opened it. No account is behind it then. */
  clerk?: Clerk;
  /** Opened with a sent code. */
  byCode?: true;
  /** The vendor accepts a sent code as this person's second factor. */
  isCodeEnough?: true;
  /** Only the password was given, and the account's second factor has so far been a sent code. */
  needsCode?: true;
  enrolled: boolean;
  createdAt: number;
  seenAt: number;
  /** By idleness or by its absolute end, whichever comes first; epoch ms. */
  endsAt: number;
  userAgent?: string;
  revokedAt?: number;
};

/** `period` gives an auditor their audit grant. */
export type NewGrant = Omit<RoleGrant, 'id' | 'grantedBy' | 'revokedAt'> & Pick<Scope, 'period'>;

/** How the link reaches its person; `page` is the address the secret is put behind, as a fragment. */
export type LinkMail = { name: string; locale: 'zh-CN' | 'en'; timeZone: string; page: string };

/** As the provider's tokens say: `iss` and `sub`. */
export type ExternalIdentity = { issuer: string; subject: string };

/** A registered WebAuthn credential. */
export type Passkey = {
  /** The credential's own, base64url. */
  id: string;
  tenant: string;
  person: string;
  account: string;
  customer?: string;
  /** As its owner calls it. */
  name: string;
  /** COSE key, base64url. */
  publicKey: string;
  /** Of its last use; 0 for ever where the authenticator does not count. */
  counter: number;
  transports: readonly string[];
  /** Make of the authenticator; zeros where it does not say. */
  aaguid: string;
  /** Whether it is kept beyond one device. */
  backedUp: boolean;
  createdAt: number;
  lastUsedAt?: number;
};

/** Where the owner is told of it. */
export type PasskeyMail = { email: string; name: string; locale: 'zh-CN' | 'en'; timeZone: string };

export type Ceremony = { purpose: 'register' | 'sign-in'; account?: string };
