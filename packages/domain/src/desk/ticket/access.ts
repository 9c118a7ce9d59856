import { may } from '../../platform/access/policy.ts';
import type { Scope } from '../../scope/rules.ts';
import type { TicketRecord } from './record/rules.ts';
import type { CommandName } from './rules.ts';

/** Whether the caller works on tickets, as opposed to requesting them. */
export const isAgent = (scope: Scope): boolean => may(scope, 'command:updates');

/** QA and project managers see every ticket, but speak as the requester only on those that they opened. */
export const mayCommandOn = (
  scope: Scope,
  name: CommandName,
  { openedBy }: Pick<TicketRecord, 'openedBy'>,
): boolean =>
  may(scope, `command:${name}`) &&
  (isAgent(scope) || scope.customer !== undefined || openedBy === scope.actor.id);
