/** Finds whom a personal link was mailed to. The token does not say, so it is tried against those who may read now. */
import { type LinkClaims, linkExpiry } from '@perennial/channels/email/trace';
import type { Customer } from '@perennial/domain/customers/register/schema';
import type { KnownContact } from '@perennial/domain/platform/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/messages/translate';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import type { IntakeDeps } from '../../api-deps.ts';
import type { LinkSigner } from './signer.ts';

export type LinkDeps = IntakeDeps & LinkSigner;

export type Holder = {
  /** The number of the record that the link was made for. */
  no: string;
  address: string;
  name: string;
  /** That of an ordinary user of the customer. */
  scope: Scope;
  locale: Locale;
  vendorName: string | undefined;
  isExpired: boolean;
};

type Reader = Pick<KnownContact, 'name'> & Partial<KnownContact>;
type Presented = Omit<LinkClaims, 'address'> & { token: string; requestId: string };

export const findHolder = async (
  { store, master, now }: LinkDeps,
  { token, requestId, ...claims }: Presented,
  customer: Customer,
  readers: readonly Reader[],
): Promise<Holder | undefined> => {
  const { tenant } = claims;
  const { keys, retired } = ringOf(master);
  const expiryOf = (address: string): number | undefined => {
    const by = (key: Uint8Array) => linkExpiry(key, { ...claims, address }, token);
    // A retired key may have leaked, so its links can only be renewed.
    return retired.some(({ key }) => by(key) !== undefined) ? 0 : keys.flatMap((key) => by(key) ?? [])[0];
  };
  const entries = readers.filter(({ email }) => email && expiryOf(email) !== undefined);
  const person = entries.find(({ register }) => register === 'people');
  const { name = '', email: address } = person ?? entries[0] ?? {};
  if (!address || (await store.erasures.isErasedAddress(tenant, address))) return undefined;
  const actor = { id: person?.id ?? 'contact', kind: 'customer', role: 'customer', name } as const;
  return {
    no: claims.id,
    address,
    name,
    scope: { tenant, customer: customer.id, actor, requestId },
    locale: customer.locale,
    vendorName: (await store.identity.vendors.get(tenant))?.name,
    isExpired: (expiryOf(address) ?? 0) <= now(),
  };
};
