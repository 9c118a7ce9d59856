import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { nobody } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

type Assign = CommandBodies['assign'];

/** A ticket that goes to another group joins its queue, unless the assignee belongs to that group too. */
export const withTransfer = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  { assignee, group: current }: TicketRecord,
  body: Assign,
): Promise<Assign> => {
  if (!assignee || body.assignee || !body.group || body.group === current) return body;
  const [group, person] = await Promise.all([
    registers.get(scope, 'groups', body.group),
    registers.get(scope, 'people', assignee),
  ]);
  const belongs = group?.members.includes(assignee) || person?.groups.includes(body.group);
  return belongs ? body : { ...body, assignee: nobody };
};
