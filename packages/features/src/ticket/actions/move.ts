import { counterpartOf } from '@perennial/domain/contract/terms';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { CommandBodies } from '@perennial/domain/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../store.ts';
import { gatherContext, placeOf } from './gather-context.ts';
import { termsAt, withoutSlaClocks } from './open-ticket.ts';

type Triage = CommandBodies['triage'];

/** Adds the context and terms of the site and module that a triage command moves the ticket to. */
export const withPlace = async (
  store: Store,
  scope: Scope,
  record: TicketRecord,
  triage: Triage,
): Promise<Triage> => {
  const { site = record.site, module = record.module } = triage;
  if (site === record.site && module === record.module) return triage;
  const { no, customer, openedAt, run } = record;
  const place = await placeOf(store, { ...scope, customer }, { site, module });
  const contract = await store.contracts.get(scope, record.contract.id, record.contract.version);
  if (!contract) throw invalidField('/site', 'noContract', msg('contract.noneInForce', { customer }));
  const { openTickets, ...facts } = await gatherContext(store, scope, place, record.context.dataScope);
  const counterpart = counterpartOf(contract, module);
  const context = {
    ...facts,
    openTickets: openTickets.filter((one) => one !== no),
    ...(counterpart && { counterpart }),
  };
  const terms = await termsAt({ store }, scope, contract, module, openedAt);
  return {
    ...triage,
    place: {
      site,
      module,
      context,
      terms: run === undefined && !record.uncovered ? terms : withoutSlaClocks(terms),
    },
  };
};
