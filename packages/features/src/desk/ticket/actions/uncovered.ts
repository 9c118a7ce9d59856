/** A request that arrives after the site's contract has ended, or from a site that no contract names. */
import { contractName } from '@perennial/compose/contract-title';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { endOf } from '@perennial/store/contracts/contract/effective';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { accountManagers, staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';

/** The site's contract that ended last, or else one for the customer's other sites. Its matrix and contacts still route the ticket. */
export const nearestContract = async (
  store: Store,
  { tenant, requestId }: Scope,
  { id: site, customer }: { id: string; customer: string },
  at: number,
): Promise<Contract | undefined> => {
  const scope = { tenant, customer, requestId, actor: systemActor };
  const all = await Promise.all(
    (await store.contracts.list(scope)).map(({ id }) => store.contracts.versionAt(scope, id, at)),
  );
  const ended = all
    .flatMap((contract) => (contract && endOf(contract) <= at ? contract : []))
    .sort((a, b) => endOf(b) - endOf(a));
  const naming = ended.find(({ sites }) => sites?.includes(site));
  return (
    naming ??
    (await store.contracts.inForce(scope, customer, at)) ??
    ended.find(({ sites }) => !sites) ??
    ended[0]
  );
};

/** To the site's account manager, or else the leads. */
export const uncoveredNotices = async (
  store: Store,
  record: TicketRecord,
  contract: Contract,
): Promise<Delivery[]> => {
  const { tenant, customer, no, site, level, title, openedAt, context } = record;
  const scope = { tenant, requestId: no, actor: systemActor };
  const facts = { no, level, title, site: context.siteName, to: contract.to };
  const why = contract.sites?.includes(site) === false ? 'unnamedSite' : 'uncovered';
  return notify({
    id: `uncovered/${tenant}/${no}`,
    tenant,
    customer,
    about: no,
    event: 'reminder',
    now: openedAt,
    to: await staffOrLeads(store, scope, await accountManagers(store, scope, [site])),
    text: ({ locale }) => {
      const t = yearMessages(locale);
      const words = { ...facts, contract: contractName(contract, locale) };
      return { subject: t(`${why}.subject`, words), text: t(`${why}.text`, words) };
    },
  });
};
