/** The rules about a command's author that the workflow cannot check. */

import { mayCommandOn } from '@perennial/domain/desk/ticket/access';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { PostedCommand } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { refuseOwnFix } from '../../../platform/approval/actions/fix-terms.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import type { Store } from '../../../store.ts';
import type { Posted } from './posted.ts';

export const checkCaller = (scope: Scope, ticket: TicketRecord, name: PostedCommand): void => {
  if (!mayCommandOn(scope, name, ticket))
    throw new DomainError(
      'auth.forbidden',
      name === 'approve' ? msg('ticket.leadApproves') : msg('ticket.requesterOnly', { no: ticket.no }),
    );
  // Where signatures are due the workflow says which.
  if (name === 'approve' && ticket.pendingApproval?.no === undefined) requirePerson(scope);
};

export const checkOwnFix = async (
  store: Store,
  scope: Scope,
  ticket: TicketRecord,
  { name, body }: Posted,
): Promise<void> => {
  if (name === 'approve' && body.verdict === 'approve') await refuseOwnFix(store, scope, ticket);
};
