import type { QuarterNames, TicketFact } from '@perennial/domain/contracts/quarterly-report/rules';
import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import type { RegisterRepository } from '../../customers/register/repository.ts';
import { everyItem } from '../../every-item.ts';

type Entry = { id: string; name: string; nameZh?: string };

const unknownModule: Entry = {
  id: unknownPlace,
  name: contextMessages('en')('unknown.module'),
  nameZh: contextMessages('zh-CN')('unknown.module'),
};

/** Of the customer, and of the modules and groups that its tickets name: the vendor's own, so `scope` is the vendor's. */
export const namesOf = async (
  registers: Pick<RegisterRepository, 'list'>,
  scope: Scope,
  customer: string,
  tickets: readonly Pick<TicketFact, 'module' | 'group'>[],
): Promise<QuarterNames> => {
  const [customers, modules, groups] = await Promise.all([
    everyItem((page) => registers.list(scope, 'customers', page)),
    everyItem((page) => registers.list(scope, 'modules', page)),
    everyItem((page) => registers.list(scope, 'groups', page)),
  ]);
  const named = (kind: string, entries: readonly Entry[], used: ReadonlySet<string | undefined>) =>
    entries
      .filter(({ id }) => used.has(id))
      .map(({ id, name, nameZh = name }) => [`${kind}/${id}`, { zh: nameZh, en: name }] as const);
  return Object.fromEntries([
    ...named('customer', customers, new Set([customer])),
    ...named('module', [...modules, unknownModule], new Set(tickets.map(({ module }) => module))),
    ...named('group', groups, new Set(tickets.map(({ group }) => group))),
  ]);
};
