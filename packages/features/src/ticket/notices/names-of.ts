/** What an event's ids are called, looked up once for all who are told of it. */

import type { NameOf } from '@perennial/compose/notice';
import type { TicketEvent } from '@perennial/domain/audit/rules';
import { isObject } from '@perennial/domain/input/is-object';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Locale } from '@perennial/messages/translate';
import type { Registers } from './recipients.ts';

/** Those who carry out the steps of a plan. */
const ownersIn = ({ data: { nextSteps } }: TicketEvent): string[] =>
  (Array.isArray(nextSteps) ? nextSteps : []).flatMap((step) =>
    isObject(step) && typeof step.owner === 'string' ? [step.owner] : [],
  );

export const namesOf = async (
  { registers }: Registers,
  scope: Scope,
  events: readonly TicketEvent[],
  { assignee, group, module }: TicketRecord,
): Promise<(locale: Locale) => NameOf> => {
  const ids = new Set([
    ...(assignee ? [assignee] : []),
    ...events.flatMap((event) => [event.actor.id, ...ownersIn(event)]),
  ]);
  // Requested together, they are one query.
  const [people, groupRow, moduleRow] = await Promise.all([
    Promise.all([...ids].map((id) => registers.get(scope, 'people', id))),
    group === undefined ? undefined : registers.get(scope, 'groups', group),
    registers.get(scope, 'modules', module),
  ]);
  const [groups, modules] = [[groupRow], [moduleRow]];
  return (locale) => (kind, id) => {
    if (kind === 'modules') {
      const found = modules.find((one) => one?.id === id);
      return (locale === 'zh-CN' ? found?.nameZh : undefined) ?? found?.name;
    }
    return { people, groups }[kind].find((one) => one?.id === id)?.name;
  };
};
