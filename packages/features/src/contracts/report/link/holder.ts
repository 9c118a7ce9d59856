import { listedAt } from '@perennial/domain/platform/access/site-contact';
import { knownContacts, sameAddress } from '@perennial/domain/platform/notice/subscribers';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { everyItem } from '@perennial/store/every-item';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { Context } from 'hono';
import { findHolder, type Holder, type LinkDeps } from '../../../platform/personal-link/holder.ts';
import { claimsOf, type DocumentRef, isDocumentKind } from './url.ts';

export type DocumentHolder = Holder & { ref: DocumentRef };

/** Undefined unless the link's address is still listed for the customer, or for a site of its change notice. */
export const documentHolderOf = async (
  deps: LinkDeps,
  c: Context<AppEnv>,
): Promise<DocumentHolder | undefined> => {
  const { store } = deps;
  const { tenant = '', customer = '', kind = '', no = '', token = '' } = c.req.param();
  if (!isDocumentKind(kind)) return undefined;
  const ref = { tenant, customer, kind, no };
  const presented = { ...claimsOf(ref), token, requestId: c.var.requestId };
  const vendor = vendorOf(presented);
  const [rows, sites, { feeVisibleTo }] = await Promise.all([
    contactRowsOf(store, vendor, { customer, site: '' }),
    everyItem((page) => store.registers.list(vendor, 'sites', { ...page, where: { customer } })),
    store.identity.vendors.settings(tenant),
  ]);
  const readers = [
    ...knownContacts(rows),
    ...sites.flatMap((site) =>
      knownContacts({ ...rows, site }).filter(({ register }) => register === 'sites'),
    ),
  ];
  const holder = rows.customer && (await findHolder(deps, presented, rows.customer, readers));
  if (!holder) return undefined;
  const isHolder = ({ email }: { email?: string | undefined }): boolean => sameAddress(email, holder.address);
  if (!knownContacts(rows).some(isHolder)) {
    const own = sites.filter(({ contacts = [] }) => contacts.some(isHolder)).map(({ id }) => id);
    const scope = { ...holder.scope, ...listedAt({ sites: own, email: holder.address }) };
    // Reports are mailed only to the customer's own contacts.
    if (kind !== 'change-notice' || !(await store.changeNotices.get(scope, no))) return undefined;
  }
  const seesFee =
    feeVisibleTo === 'everybody' ||
    (await ownersOf(store, vendor, customer)).some(({ contacts }) => isHolder(contacts));
  return { ...holder, no, ref, scope: { ...holder.scope, ...(!seesFee && { isFeeHidden: true }) } };
};
