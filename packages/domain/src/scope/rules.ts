/** Who asks: every repository call and every command carries one. */
export const roles = [
  'agent',
  'lead',
  'engineer',
  /** Quality assurance of the vendor: approves. */
  'qa',
  'project-manager',
  'customer',
  /** Of the customer: owns the process or the data, and approves for the customer. */
  'customer-owner',
  'administrator',
  'security-administrator',
  'auditor',
  /** Of the vendor: money only. */
  'bookkeeper',
] as const;
export type Role = (typeof roles)[number];

/** Bound to one customer: such a scope always names it. */
export const customerRoles = ['customer', 'customer-owner'] as const satisfies Role[];
export const isCustomerRole = (role: Role | 'system'): boolean => customerRoles.some((one) => one === role);

/** Whoever caused an event. `system` is a workflow's own timer; `key` an API key without a person. */
export type Actor = {
  id: string;
  kind: 'person' | 'key' | 'system' | 'customer' | 'alert';
  /** The one it acts as; an event shows it. */
  role: Role | 'system';
  /** All that a person holds; absent where that is `role` alone, as for keys. */
  roles?: readonly Role[];
  name?: string;
};

export const rolesOf = ({ role, roles: held }: Actor): readonly Role[] =>
  held ?? (role === 'system' ? [] : [role]);

/** The sites that list a contact, and the addresses by which a ticket may name them. */
export type SiteContact = {
  sites: readonly string[];
  email?: string | undefined;
  phone?: string | undefined;
};

export type KeyRef = { id: string; name: string };

/**
 * The bounds of one request. `tenant` is the vendor; `customer` is set for customer users and narrows
 * every read and write to that customer's records: anything else is a 404 to them.
 */
export type Scope = {
  tenant: string;
  customer?: string;
  /** Set for an auditor: of tickets, only those opened in it (epoch ms, half-open) are there. */
  period?: { from: number; to: number };
  /** Set for the set-up key, which has only part of its role's rights; see `access/setup-key.ts`. */
  setupKey?: true;
  /** Set for a customer's user from whom the vendor hides the fee; see `access/fee.ts`. */
  isFeeHidden?: true;
  /** Of a caller who signed in with a mailed code alone, and may not be in the register of people. */
  contacts?: { email: string; phone?: string };
  /** Set for somebody whom only sites list, not their customer; see `access/site-contact.ts`. */
  siteContact?: SiteContact;
  /** Set for the API key of a mail gateway: the id of its channel. It can only submit mail. */
  channelKey?: string;
  /** Set for an API key that acts as a person or a customer. `authorised`: by the customer's owner, for personal acts. */
  key?: KeyRef & { authorised: boolean };
  actor: Actor;
  requestId: string;
};

export const isPerson = ({ kind }: Actor): boolean => kind === 'person' || kind === 'customer';

export const systemActor: Actor = { id: 'perennial', kind: 'system', role: 'system' };

/** Documents and courses belong to the vendor. Their audiences decide what a customer sees of them. */
export const vendorOf = ({ tenant, requestId }: Pick<Scope, 'tenant' | 'requestId'>): Scope => ({
  tenant,
  actor: systemActor,
  requestId,
});

const rulePrefix = 'rule:';

/** A ticket rule acts under its own name. No person's id contains a colon. */
export const ruleActor = ({ no, name }: { no: string; name: string }): Actor => ({
  ...systemActor,
  id: rulePrefix + no,
  name,
});

export const isRule = ({ id }: { id: string }): boolean => id.startsWith(rulePrefix);

/**
 * Whose key seals what belongs to no tenant: the failure of a task that the worker could not even begin, which the SDK
 * encodes without a context, and workflows whose ids are not made by `ids.ts`. No tenant can be called this.
 */
export const houseTenant = '_house';
