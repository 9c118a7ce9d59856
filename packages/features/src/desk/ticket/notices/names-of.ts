/** Looks up the names of an action's people, groups and modules, once for all of its recipients. */

import type { NameOf } from '@perennial/compose/notice';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isObject } from '@perennial/domain/input/is-object';
import { memberOf } from '@perennial/domain/input/salvage';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { localName } from '@perennial/messages/format/name';
import type { Locale } from '@perennial/messages/translate';
import type { Registers } from './recipients.ts';

/** Those who carry out the steps of a plan. */
const ownersIn = ({ data: { nextSteps } }: TicketEvent): string[] =>
  (Array.isArray(nextSteps) ? nextSteps : []).flatMap((step) =>
    isObject(step) && typeof step.owner === 'string' ? [step.owner] : [],
  );

/** One action may set a field twice, so its events can name others than the ticket does now. */
const valuesOf = (
  field: 'assignee' | 'group' | 'module',
  events: readonly TicketEvent[],
  ticket: TicketRecord,
): string[] =>
  [ticket, ...events.flatMap(({ data }) => [data, data.values])]
    .map((one) => memberOf(one, field))
    .filter((id) => typeof id === 'string');

export const namesOf = async (
  { registers }: Registers,
  scope: Scope,
  events: readonly TicketEvent[],
  ticket: TicketRecord,
): Promise<(locale: Locale) => NameOf> => {
  const rowsOf = <Name extends Parameters<NameOf>[0]>(register: Name, ids: string[]) =>
    Promise.all([...new Set(ids)].map((id) => registers.get(scope, register, id)));
  const involved = events.flatMap((event) => [event.actor.id, ...ownersIn(event)]);
  // Requested together, they are one query.
  const [people, groups, modules] = await Promise.all([
    rowsOf('people', [...valuesOf('assignee', events, ticket), ...involved]),
    rowsOf('groups', valuesOf('group', events, ticket)),
    rowsOf('modules', valuesOf('module', events, ticket)),
  ]);
  return (locale) => (kind, id) => {
    if (kind === 'modules') {
      const found = modules.find((one) => one?.id === id);
      return found && localName(found, locale);
    }
    return { people, groups }[kind].find((one) => one?.id === id)?.name;
  };
};
