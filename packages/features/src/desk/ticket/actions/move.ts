import { counterpartOf } from '@perennial/domain/contracts/contract/terms';
import type { Place } from '@perennial/domain/desk/ticket/commands/rules';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { invalidField } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { gatherContext, placeOf } from './gather-context.ts';
import { moduleOf } from './module-of.ts';
import { termsAt, withoutSlaClocks } from './open-ticket.ts';

/** A ticket's customer and contract are fixed, because its clocks, hours and credits are booked there. */
const checkSameContract = async (
  store: Store,
  scope: Scope,
  record: TicketRecord,
  id: string,
): Promise<void> => {
  const site = await store.registers.get(scope, 'sites', id);
  if (!site) return;
  const { customer, openedAt } = record;
  if (site.customer !== customer)
    throw invalidField('/site', 'unknown', msg('ticket.siteOfOtherCustomer', { site: site.name }));
  const [old, next] = await Promise.all(
    [record.site, id].map((one) => store.contracts.inForce(scope, customer, openedAt, one)),
  );
  if (old?.id !== next?.id)
    throw invalidField('/site', 'otherContract', msg('ticket.siteOfOtherContract', { site: site.name }));
};

/** The context and terms of the site and module that a command moves the ticket to. Undefined if it stays. */
export const newPlaceOf = async (
  store: Store,
  caller: Scope,
  record: TicketRecord,
  { site = record.site, module: given }: { site?: string; module?: string },
): Promise<Place | undefined> => {
  if (site === record.site && (given ?? record.module) === record.module) return undefined;
  const { no, customer, openedAt, run } = record;
  if (site !== record.site) await checkSameContract(store, caller, record, site);
  const scope = vendorOf(caller);
  const source = given ? 'stated' : sourceOf(record, 'module');
  const module = given ?? (await moduleOf(store, scope, site, record.module)).module;
  const place = await placeOf(store, { ...scope, customer }, { site, module });
  const contract = await store.contracts.get(scope, record.contract.id, record.contract.version);
  if (!contract) throw invalidField('/site', 'noContract', msg('contract.noneInForce', { customer }));
  const known = { dataScope: record.context.dataScope, openedAt, sources: { module: source } };
  const { openTickets, ...facts } = await gatherContext(store, scope, place, known);
  const counterpart = counterpartOf(contract, module);
  const context = {
    ...facts,
    openTickets: openTickets.filter((one) => one !== no),
    ...(counterpart && { counterpart }),
  };
  const terms = await termsAt({ store }, scope, contract, module, openedAt);
  return {
    site,
    module,
    context,
    terms: run === undefined && !record.uncovered ? terms : withoutSlaClocks(terms),
  };
};
