/** The key that `perennial init` prints. It has the role lead, narrowed to what setting up and trying a ticket need. */
import { commandNames } from '../../desk/ticket/rules.ts';
import type { Action } from './matrix.ts';

export const setupKeyMs = 24 * 3_600_000;

/** Nothing here signs, approves, or creates access that outlasts the key: no keys, accounts, agents or webhooks. */
export const setupKeyActions: readonly Action[] = [
  'register.read',
  'register.write',
  'contract.read',
  'contract.write',
  'contract-year.read',
  'calendar.read',
  'calendar.write',
  'entitlement.read',
  'ticket.open',
  'ticket.read',
  'ticket.import',
  'ticket.export',
  'ticket.bulk',
  'paging.read',
  'automation.write',
  'saved-reply.read',
  'saved-reply.write',
  'major-incident.read',
  'major-incident.write',
  'attachment.read',
  'attachment.write',
  'delivery.read',
  'report.read',
  'fee.read',
  'account.read',
  'session.own',
  'system.read',
  ...commandNames.filter((name) => name !== 'approve').map((name) => `command:${name}` as const),
];
