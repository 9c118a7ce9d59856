/** Whom a command gives a ticket to must be in the registers: nobody would be told, and nobody would look after it. */
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { AnyEnvelope } from '@perennial/domain/ticket/commands/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '@perennial/store/ports';

type Body = AnyEnvelope['body'];

const unknown = (path: string, what: string, id: string, register: string): FieldFault => ({
  path,
  code: 'unknown',
  ...msg('ticket.unknownName', { what, id, register }),
});

const foreign = (id: string, customer: string): FieldFault => ({
  path: '/assignee',
  code: 'notStaff',
  ...msg('ticket.customerAssignee', { id, customer }),
});

/** @throws DomainError `request.invalid` naming `/assignee`, `/group` or both. */
export const checkNames = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  body: Body,
): Promise<void> => {
  const assignee = 'assignee' in body ? body.assignee : undefined;
  const group = 'group' in body ? body.group : undefined;
  const [person, team] = await Promise.all([
    assignee === undefined ? undefined : registers.get(scope, 'people', assignee),
    group === undefined ? undefined : registers.get(scope, 'groups', group),
  ]);
  const errors = [
    ...(assignee !== undefined && !person ? [unknown('/assignee', 'person', assignee, 'people')] : []),
    ...(assignee !== undefined && person?.customer !== undefined ? [foreign(assignee, person.customer)] : []),
    ...(group !== undefined && !team ? [unknown('/group', 'group', group, 'groups')] : []),
  ];
  const [first] = errors;
  if (first) throw new DomainError('request.invalid', first, { errors });
};
