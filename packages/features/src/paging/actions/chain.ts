import { pagingChain } from '@perennial/domain/paging/chain';
import type { Person } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../deps.ts';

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
    everyItem((page) => registers.list(scope, 'people', page)),
    groupId === undefined ? undefined : registers.get(scope, 'groups', groupId),
  ]);
  const staff = new Map(people.filter(canBePaged).map((person) => [person.id, person]));
  return pagingChain({ rotas, staff, group, assignee: ticket?.assignee }, now());
};
