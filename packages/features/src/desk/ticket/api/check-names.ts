/** People and groups that a command names must be in the registers, or nobody would be notified. */

import { nobody } from '@perennial/domain/desk/ticket/rules';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import type { Posted } from './posted.ts';

const unknown = (path: string, what: string, id: string, register: string): FieldFault => ({
  path,
  code: 'unknown',
  ...msg('ticket.unknownName', { what, id, register }),
});

/** The staff that a command names, each with its JSON pointer. */
const staffIn = ({ name, body }: Posted): [path: string, id: string][] => {
  if (name === 'assign')
    return body.assignee === undefined || body.assignee === nobody ? [] : [['/assignee', body.assignee]];
  if (name === 'updates' || name === 'answer')
    return (body.mentions ?? []).map((id, i) => [`/mentions/${i}`, id]);
  return name === 'watch' ? (body.add ?? []).map((id, i) => [`/add/${i}`, id]) : [];
};

/** @throws DomainError `request.invalid`, naming each field. */
export const checkNames = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  posted: Posted,
): Promise<void> => {
  const faults = staffIn(posted).map(async ([path, id]): Promise<FieldFault[]> => {
    const person = await registers.get(scope, 'people', id);
    if (!person) return [unknown(path, 'person', id, 'people')];
    if (person.deactivatedAt !== undefined)
      return [{ path, code: 'deactivated', ...msg('person.deactivated', { person: id }) }];
    const { customer } = person;
    const code = path === '/assignee' ? 'ticket.customerAssignee' : 'ticket.notStaff';
    if (customer !== undefined) return [{ path, code: 'notStaff', ...msg(code, { id, customer }) }];
    const staff = (await registers.ticketStaff(scope, [id])).get(id);
    const isEligible = path === '/assignee' ? staff?.canWork : staff;
    return isEligible
      ? []
      : [{ path, code: 'noRole', ...msg('ticket.noWorkingRole', { name: person.name }) }];
  });
  const errors = (await Promise.all(faults)).flat();
  const group = 'group' in posted.body ? posted.body.group : undefined;
  if (group !== undefined && !(await registers.get(scope, 'groups', group)))
    errors.push(unknown('/group', 'group', group, 'groups'));
  const [first] = errors;
  if (first) throw new DomainError('request.invalid', first, { errors });
};
