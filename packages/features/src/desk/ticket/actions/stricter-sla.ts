import type { ContractTerms } from '@perennial/domain/contracts/contract/rules';
import { firstClocks } from '@perennial/domain/contracts/sla/first-clocks';
import type { StricterSla } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { earlierClocks } from './earlier-clocks.ts';
import { hoursIn, termsAt } from './open-ticket.ts';

/**
 * The clocks of a level that the customer gave reason for at `at`. They count from then, and a target that is due sooner
 * stays. Undefined for a ticket without an SLA.
 */
export const slaFrom = async (
  deps: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  ticket: TicketRecord,
  at: number,
  levelOf: (terms: ContractTerms) => Level,
): Promise<StricterSla | undefined> => {
  const { contracts, calendars } = deps.store;
  const contract = await contracts.get(scope, ticket.contract.id, ticket.contract.version);
  if (!contract || ticket.uncovered || ticket.run !== undefined) return undefined;
  const terms = await termsAt(deps, scope, contract, ticket.module, ticket.openedAt);
  const opening = { level: levelOf(terms), openedAt: at };
  const lookup = await calendars.lookup(ticket.tenant, hoursIn(terms));
  const fresh = firstClocks(terms, { ...opening, group: ticket.group }, lookup).filter(
    ({ kind }) => kind === 'sla',
  );
  return { ...opening, clocks: await earlierClocks(deps, fresh, ticket) };
};
