/** The personal link with which a customer's owner opens an approval without signing in. */
import { linkToken } from '@perennial/channels/email/trace';
import { isConfirmable } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';
import type { LinkSigner, OptionalSigner } from '../../personal-link/signer.ts';

type Ref = Pick<ApprovalRecord, 'tenant' | 'no'>;
export type OwnerLinkDeps = OptionalSigner & { store: Pick<Store, 'approvals' | 'registers' | 'identity'> };

/** The number has dots and mixed case, so the token signs it without containing it. */
export const claimsOf = ({ tenant, no }: Ref) => ({ kind: `approval/${no}`, tenant, id: 'a' });

export const consoleLinkOf = (consoleUrl: string, no: string): string =>
  `${consoleUrl}/approvals/${encodeURIComponent(no)}`;

export const approvalLinkOf = (
  { master, consoleUrl, now }: LinkSigner,
  ref: Ref,
  address: string,
): string => {
  const token = linkToken(ringOf(master).active, { ...claimsOf(ref), address }, now());
  return `${consoleUrl}/hooks/approval/${ref.tenant}/${encodeURIComponent(ref.no)}/${token}`;
};

/** Undefined unless the person is an owner who can confirm the approval, or must enrol to sign it. */
export const ownerLinkOf = async (
  { store, master, consoleUrl, now }: OwnerLinkDeps,
  record: ApprovalRecord,
  person: string,
): Promise<string | undefined> => {
  const { tenant, customer, no } = record;
  const owners = await ownersOf(store, vendorOf({ tenant, requestId: no }), customer);
  const address = owners.find(({ id }) => id === person)?.contacts.email;
  if (!master || !address) return undefined;
  const isNeeded =
    isConfirmable(record) || (await store.identity.grants.listedOwner(tenant, customer, person));
  return isNeeded ? approvalLinkOf({ master, consoleUrl, now }, record, address) : undefined;
};

/** Replaces the console URL as the message is sent, so that the link is not stored. */
export const withApprovalLink = async (
  deps: OwnerLinkDeps,
  { tenant, ticket: no, recipient }: Delivery,
  { text, card }: Delivery['payload'],
): Promise<Partial<Delivery['payload']>> => {
  const consoleLink = consoleLinkOf(deps.consoleUrl, no);
  if (card?.url !== consoleLink) return {};
  const record = await deps.store.approvals.get(vendorOf({ tenant, requestId: no }), no);
  const url = record && (await ownerLinkOf(deps, record, recipient));
  return url ? { text: text.replaceAll(consoleLink, url), card: { url } } : {};
};
