/** A request that arrives after the customer's contract has ended. */
import type { Contract } from '@perennial/domain/contract/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { yearMessages } from '@perennial/messages/contract-year';
import { endOf } from '@perennial/store/contract/effective';
import { notify } from '@perennial/store/delivery/notify';
import { accountManagers, staffOrLeads } from '@perennial/store/delivery/recipients';
import type { Delivery } from '@perennial/store/ports';
import type { Store } from '../../store.ts';

/** The one that ended last. Its matrix and contacts still route the ticket. */
export const lapsedContract = async (
  store: Store,
  { tenant, requestId }: Scope,
  customer: string,
  at: number,
): Promise<Contract | undefined> => {
  const scope = { tenant, customer, requestId, actor: systemActor };
  const all = await Promise.all(
    (await store.contracts.list(scope)).map(({ id }) => store.contracts.versionAt(scope, id, at)),
  );
  return all
    .flatMap((contract) => (contract && endOf(contract) <= at ? contract : []))
    .sort((a, b) => endOf(b) - endOf(a))[0];
};

/** To the site's account manager, or else the leads. */
export const uncoveredNotices = async (
  store: Store,
  record: TicketRecord,
  contract: Contract,
): Promise<Delivery[]> => {
  const { tenant, customer, no, site, level, title, openedAt, context } = record;
  const scope = { tenant, requestId: no, actor: systemActor };
  const words = { no, level, title, site: context.siteName, contract: contract.id, to: contract.to };
  return notify({
    id: `uncovered/${tenant}/${no}`,
    tenant,
    customer,
    about: no,
    event: 'reminder',
    now: openedAt,
    to: await staffOrLeads(store, scope, await accountManagers(store, scope, [site])),
    text: ({ locale }) => ({
      subject: yearMessages(locale)('uncovered.subject', words),
      text: yearMessages(locale)('uncovered.text', words),
    }),
  });
};
