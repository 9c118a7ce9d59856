import { editedBody } from '@perennial/domain/platform/approval/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { giveApproval } from './command.ts';
import { findApproval, requireNotOwn, requirePerson, tag } from './find.ts';
import { approvalSchema } from './responses.ts';
import { approvalView } from './view.ts';

export const editedRoute: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/approvals/:no/edited',
    permission: 'approval.request',
    summary: 'Report a new version of the record',
    description: 'Only the author may. Existing signatures become void and their signers are notified.',
    tag,
    body: editedBody,
    reason: 'always',
    keyed: true,
    response: approvalSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const approval = await findApproval(store, scope, c.req.param('no'));
      requireNotOwn(approval);
      const key = idempotencyKey(c);
      const { record, reason } = await readBody();
      const { statement, ...next } = record;
      const body = { record: { ...approval.record, ...next }, reason, ...(statement ? { statement } : {}) };
      await giveApproval(deps, scope, approval, { name: 'edited', body }, { key, receivedAt });
      return respond(approvalView(await findApproval(store, scope, approval.no), scope, urls, now()));
    },
  });
};
