/** Persons as they sign in and act: logins, sessions, roles, training and one-time links. */

import type { RoleHolder } from '@perennial/domain/approval/signers';
import type { AccountChange } from '@perennial/domain/people/account-change';
import type { PasskeyFault } from '@perennial/domain/people/passkey';
import type { IdentityProvider, ProviderDraft } from '@perennial/domain/people/provider';
import type { RoleGrant, TrainingRecord } from '@perennial/domain/people/roles';
import type { Person } from '@perennial/domain/register/schema';
import type { Role, Scope } from '@perennial/domain/scope/rules';
import type { Cause } from '../audit/entry.ts';
import type { Session } from '../core/transaction.ts';
import type { VendorRepository } from '../vendor/port.ts';
import type { Link } from './link.ts';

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

export interface LoginRepository {
  /** @throws DomainError `identity.conflict` where the account or the address is taken. */
  attach(
    cause: Cause,
    login: Pick<Login, 'account' | 'person' | 'customer' | 'email' | 'signingSuspended'>,
  ): Promise<Login>;
  /** Whatever its tenant: who signs in names an address only. */
  byEmail(email: string): Promise<Login | undefined>;
  get(account: string): Promise<Login | undefined>;
  ofPerson(tenant: string, person: string): Promise<Login[]>;
  list(scope: Scope): Promise<Login[]>;
  /** Counts towards the lock, which the `maxFailures`th sets; each is an event, the lock one of its own. */
  failed(account: string, why: SignInFailure | 'wrong-code', requestId: string): Promise<Login | undefined>;
  /** Signed in or signed with every factor: the count starts anew. */
  succeeded(account: string): Promise<void>;
  /** Ends a lockout early and clears the count of failures. */
  unlock(cause: Cause, account: string, reason: string): Promise<void>;
  /** The step of the newest code that was used, or 0. */
  lastTotpStep(account: string): Promise<number>;
  /** False where a code of this step or of a later one was used before. `step`: Unix time / 30 s. */
  claimTotp(account: string, step: number, requestId: string): Promise<boolean>;
  /** Puts on record what was changed behind this port, at once afterwards: secrets live with the sign-in library. */
  changed(cause: Cause, account: string, what: SecretChange, reason?: string): Promise<void>;
  /** Ends the right to sign, until restored; undefined for another tenant's account. */
  suspendSigning(cause: Cause, account: string, reason: string): Promise<Login | undefined>;
  restoreSigning(cause: Cause, account: string, reason: string): Promise<Login | undefined>;
}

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

export interface ClerkRepository {
  /** The vendors whose portal takes a mailed code alone. */
  tenants(): Promise<string[]>;
  /** One for each customer that lists this lower-case address. None if the vendor's setting is off. */
  find(tenant: string, email: string): Promise<Clerk[]>;
}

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

export interface SessionRepository {
  open(
    cause: Cause,
    session: { token: string; person: string; account: string; enrolled: boolean; userAgent?: string },
  ): Promise<void>;
  /** Returns the token of a session that has only the `customer` role, and lasts only while its holder is a clerk. */
  openForClerk(clerk: Clerk, requestId: string, userAgent?: string): Promise<string>;
  /** By token, whatever its tenant and even if it has ended. Counts as activity unless it is a background request. */
  find(token: string, isBackground?: boolean): Promise<KnownSession | undefined>;
  /** The person's own that have not ended. */
  list(scope: Scope, person: string): Promise<Omit<KnownSession, 'roles'>[]>;
  revoke(cause: Cause, person: string, id: string, reason: string): Promise<boolean>;
  /** By its own token: signing out. */
  end(token: string, requestId: string): Promise<void>;
  /** Ends every session of an account but `exceptId`, and returns their number. */
  revokeAll(cause: Cause, account: string, reason: string, exceptId?: string): Promise<number>;
}

/** Second-factor codes that are sent to the user. Each belongs to the session whose token requested it. */
export interface SentCodeRepository {
  /** Replaces the session's earlier code. @throws DomainError `limit.rate` */
  send(cause: Cause, token: string, to: PasskeyMail & { wecom?: string | undefined }): Promise<void>;
  /** True once, for the right code within its lifetime. */
  claim(cause: Cause, token: string, code: string): Promise<boolean>;
  /** Marks a new session as opened with a claimed code. */
  accept(cause: Cause, token: string): Promise<void>;
}

/** `period` gives an auditor their audit grant. */
export type NewGrant = Omit<RoleGrant, 'id' | 'grantedBy' | 'revokedAt'> & Pick<Scope, 'period'>;

export interface GrantRepository {
  /**
   * @throws DomainError `identity.conflict`: an exclusive role stands against it, the course is missing, or the grant
   * is for oneself. Ends no later than the training it stands on.
   */
  grant(scope: Scope, grant: NewGrant): Promise<RoleGrant>;
  revoke(scope: Scope, person: string, id: string, reason: string): Promise<RoleGrant | undefined>;
  /**
   * Who holds which role at that time, except people whose signing is suspended. With `customer`, only the vendor's
   * staff and that customer's people.
   */
  holders(tenant: string, at: number, customer?: string): Promise<RoleHolder[]>;
  /** The person, if they are an owner who has yet to enrol, and the vendor lets owners do that themselves. */
  listedOwner(tenant: string, customer: string, person: string): Promise<Person | undefined>;
  ofPerson(scope: Scope, person: string): Promise<RoleGrant[]>;
  /** Of the whole tenant, those that are over included. */
  list(scope: Scope): Promise<RoleGrant[]>;
}

/** Both are idempotent, return undefined for an unknown person, and throw `identity.conflict` for the caller's own id. */
export interface ActivationRepository {
  /** Also revokes the person's roles, API keys, audit grants and unused links, in the same transaction. */
  deactivate(scope: Scope, person: string, reason: string): Promise<Person | undefined>;
  reactivate(scope: Scope, person: string, reason: string): Promise<Person | undefined>;
}

export interface TrainingRepository {
  /** With an `id` that is taken, returns that record. With a `session`, joins its transaction. */
  add(
    scope: Scope,
    record: Omit<TrainingRecord, 'id'> & { id?: string },
    session?: Session,
  ): Promise<TrainingRecord>;
  get(scope: Scope, id: string): Promise<TrainingRecord | undefined>;
  /** The courses of one person, or of the whole tenant. */
  list(scope: Scope, person?: string): Promise<TrainingRecord[]>;
  /** Courses and confirmed readings. */
  find(
    scope: Scope,
    filter: { people?: string[] | undefined; course?: string | undefined },
  ): Promise<TrainingRecord[]>;
  /** Adds what follows a training. `fieldsOf` returns undefined to change nothing. */
  amend(
    scope: Scope,
    id: string,
    action: string,
    fieldsOf: (old: TrainingRecord) => Pick<TrainingRecord, 'effect' | 'confirmedAt' | 'key'> | undefined,
  ): Promise<TrainingRecord | undefined>;
}

/** How the link reaches its person; `page` is the address the secret is put behind, as a fragment. */
export type LinkMail = { name: string; locale: 'zh-CN' | 'en'; timeZone: string; page: string };

export interface LinkRepository {
  /**
   * Queues the letter in the same transaction. Answers the link's secret this one time; only its SHA-256 is stored,
   * and the letter holds it until it is sent.
   */
  create(
    scope: Scope,
    link: Pick<Link, 'person' | 'purpose' | 'email' | 'customer' | 'account' | 'expiresAt'>,
    how: {
      reason: string;
      mail?: LinkMail;
      secret?: string;
      /** The caller gets to see the link, which is recorded as a security event. */
      isShown?: boolean;
      /** Cancels the person's unused links of the same purpose. */
      cancelEarlier?: boolean;
    },
  ): Promise<{ secret: string; link: Link }>;
  /** The invitations that can still be accepted, oldest first. */
  invitations(scope: Scope): Promise<Link[]>;
  /** By secret, used or not; whether it still holds is the caller's to judge. */
  find(secret: string): Promise<Link | undefined>;
  /** Once only: undefined where it was used before or is over. */
  use(secret: string, requestId: string): Promise<Link | undefined>;
}

export interface IdentityProviderRepository {
  /** A first one, or another in its place; the same again changes nothing. With an audit event and a security event. */
  put(scope: Scope, provider: ProviderDraft & { name: string; reason: string }): Promise<IdentityProvider>;
  /** By its public id, whatever its tenant: who signs in names nothing else. */
  find(id: string): Promise<IdentityProvider | undefined>;
  list(scope: Scope): Promise<IdentityProvider[]>;
  /** What was there; undefined when there was nothing. Links stand, for a provider of the same issuer to come. */
  remove(scope: Scope, name: string, reason: string): Promise<IdentityProvider | undefined>;
}

/** As the provider's tokens say: `iss` and `sub`. */
export type ExternalIdentity = { issuer: string; subject: string };

export interface ExternalIdentityRepository {
  accountOf(tenant: string, identity: ExternalIdentity): Promise<string | undefined>;
  /**
   * The same again changes nothing.
   * @throws DomainError `identity.conflict` where the account has another identity of this issuer, or it another account.
   */
  link(cause: Cause, identity: ExternalIdentity, account: string): Promise<void>;
  /** True for the first of all who ask; `forgetAt` (epoch ms) when nobody can ask any more. */
  claim(once: string, forgetAt: number): Promise<boolean>;
}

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

export interface PasskeyRepository {
  /** @throws DomainError `identity.conflict` where the credential is registered already. */
  add(
    cause: Cause,
    passkey: Omit<Passkey, 'tenant' | 'createdAt' | 'lastUsedAt'>,
    mail: PasskeyMail,
  ): Promise<Passkey>;
  /** Whatever its tenant: who signs in shows a credential only. */
  find(id: string): Promise<Passkey | undefined>;
  ofPerson(tenant: string, person: string): Promise<Passkey[]>;
  /** Undefined for another account's. */
  rename(
    cause: Cause,
    account: string,
    id: string,
    how: { name: string; reason: string },
  ): Promise<Passkey | undefined>;
  /**
   * Undefined for another account's. `needsAnother`: the account has no other second factor.
   * @throws DomainError `identity.conflict` where it would be left without one.
   */
  remove(
    cause: Cause,
    account: string,
    id: string,
    how: { reason: string; mail: PasskeyMail; needsAnother: boolean },
  ): Promise<Passkey | undefined>;
  /** False, and a security event, where the counter is not ahead of the last one: there may be a copy. */
  used(id: string, counter: number, requestId: string): Promise<boolean>;
}

export type Ceremony = { purpose: 'register' | 'sign-in'; account?: string };

/** Challenges of registering and signing in, random and taken once; a signature's is the hash of its manifest. */
export interface CeremonyRepository {
  /** Answers 32 random bytes, base64url. */
  begin(purpose: Ceremony['purpose'], account?: string): Promise<string>;
  /** Once, within five minutes. */
  take(challenge: string): Promise<Ceremony | undefined>;
}

export type IdentityStore = {
  vendors: VendorRepository;
  passkeys: PasskeyRepository;
  ceremonies: CeremonyRepository;
  logins: LoginRepository;
  sessions: SessionRepository;
  clerks: ClerkRepository;
  sentCodes: SentCodeRepository;
  grants: GrantRepository;
  /** As in `grants`, but the person is also notified as the role, or no longer. */
  notifiedRoles: Pick<GrantRepository, 'grant' | 'revoke'>;
  activation: ActivationRepository;
  /** The newest 200 changes that the vendor made to the accounts of customers' people, newest first. */
  accountChanges(scope: Scope, people?: string[]): Promise<AccountChange[]>;
  training: TrainingRepository;
  links: LinkRepository;
  providers: IdentityProviderRepository;
  external: ExternalIdentityRepository;
};
