import type { Person } from '@perennial/domain/customers/register/schema';
import { pagingChain } from '@perennial/domain/desk/paging/chain';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../../deps.ts';

/** The ids of the people to page about the ticket now, in order. */
export const chainOf = async (
  { store: { registers }, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  ticket: TicketRecord | undefined,
  canBePaged: (person: Person) => boolean,
): Promise<string[]> => {
  const groupId = ticket?.group ?? ticket?.context.routing.default?.id;
  const [rotas, people, group] = await Promise.all([
    everyItem((page) => registers.list(scope, 'rotas', page)),
    registers.ticketStaff(scope),
    groupId === undefined ? undefined : registers.get(scope, 'groups', groupId),
  ]);
  const reachable = [...people.values()].filter(canBePaged);
  const chainAmong = (some: Person[]): string[] => {
    const staff = new Map(some.map((person) => [person.id, person]));
    return pagingChain({ rotas, staff, group, assignee: ticket?.assignee }, now());
  };
  const workers = chainAmong(reachable.filter(({ canWork }) => canWork));
  // Those who only read tickets can still find somebody: the lead's manager last, and the others if nobody else is left.
  const readers = chainAmong(reachable);
  const manager = people.get(group?.lead ?? '')?.manager;
  return workers.length === 0
    ? readers
    : [...new Set([...workers, ...readers.filter((id) => id === manager)])];
};
