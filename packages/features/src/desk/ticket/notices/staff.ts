/** Resolves the audiences among the vendor's staff. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketStaff } from '@perennial/domain/desk/ticket/staff';
import { isReachable } from '@perennial/domain/platform/notice/channel';
import type { Audience } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import { assigneeOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Notice } from './table.ts';

const fromCustomer = ['message-received', 'reopened', 'accepted'];

const groupOf = ({ group, context }: TicketRecord) =>
  Object.values(context.routing).find((g) => g?.id === group) ?? context.routing.default;

export const namedIn = (audience: Audience, { event, record }: Notice): string[] => {
  const named: Partial<Record<Audience, unknown>> = {
    assignee: record.assignee,
    group: groupOf(record)?.members,
    lead: groupOf(record)?.lead,
    escalation: event.data.to ?? record.escalation?.to,
    mentioned: event.data.mentions,
    watchers: record.watchers,
  };
  return [named[audience]].flat().filter((id) => typeof id === 'string');
};

/** Returns a resolver for one event. Its audiences share one read of the ticket's people. */
export const staffResolver = (registers: RegisterRepository, scope: Scope, row: Notice) => {
  const team = [...namedIn('group', row), ...namedIn('lead', row)];
  const others = (['assignee', 'escalation', 'mentioned', 'watchers'] as const).flatMap((one) =>
    namedIn(one, row),
  );
  let involved: Promise<Map<string, TicketStaff>> | undefined;
  const reachable = async (ids: string[]): Promise<TicketStaff[]> => {
    if (ids.length === 0) return [];
    involved ??= registers.ticketStaff(scope, [...team, ...others]);
    const staff = await involved;
    return [...new Set(ids)].flatMap((id) => staff.get(id) ?? []).filter(isReachable);
  };
  const standIns = async (audience: Audience): Promise<TicketStaff[]> => {
    const colleagues = audience === 'lead' ? [] : (await reachable(team)).filter(({ canWork }) => canWork);
    return colleagues.length > 0 ? colleagues : assigneeOrLeads({ registers }, scope);
  };
  return async (audience: Audience): Promise<TicketStaff[]> => {
    const ids = namedIn(audience, row);
    const found = await reachable(ids);
    if (audience !== 'assignee' && audience !== 'group' && audience !== 'lead') return found;
    const able = found.filter(({ canWork }) => canWork || audience === 'lead');
    // What was meant for somebody who has left must reach somebody else. So must a customer's message, and a finding, which has no clock.
    const isNeeded =
      ids.length > 0 ||
      (audience === 'group' && (row.record.run !== undefined || row.record.type === 'alert')) ||
      (audience === 'assignee' &&
        (fromCustomer.includes(row.event.kind) || row.event.data.isMissed === true)) ||
      (audience === 'lead' && row.event.kind === 'accepted');
    return able.length === 0 && isNeeded ? standIns(audience) : able;
  };
};
