import { revokeBody } from '@perennial/domain/platform/approval/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { giveApproval } from './command.ts';
import { findApproval, requirePerson, tag } from './find.ts';
import { approvalSchema } from './responses.ts';
import { approvalView } from './view.ts';

export const revokeRoute: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/approvals/:no/revoke',
    permission: 'approval.sign',
    summary: 'Revoke your own signature',
    description: 'Possible until execution begins.',
    tag,
    body: revokeBody,
    keyed: true,
    response: approvalSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const record = await findApproval(store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const body = await readBody();
      await giveApproval(deps, scope, record, { name: 'revoke', body }, { key, receivedAt });
      return respond(approvalView(await findApproval(store, scope, record.no), scope, urls, now()));
    },
  });
};
