import { beginExecutionBody } from '@perennial/domain/platform/approval/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { nameOf } from '../../people/actions/name-of.ts';
import { giveApproval } from './command.ts';
import { findApproval, requireNotOwn, requirePerson, tag } from './find.ts';
import { approvalSchema } from './responses.ts';
import { approvalView } from './view.ts';

export const beginExecutionRoute: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/approvals/:no/begin-execution',
    permission: 'approval.execute',
    summary: 'Begin executing what was approved',
    description:
      'The caller must be neither the author nor a signer. Signatures cannot be revoked afterwards.',
    tag,
    body: beginExecutionBody,
    keyed: true,
    response: approvalSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const approval = await findApproval(store, scope, c.req.param('no'));
      requireNotOwn(approval);
      const key = idempotencyKey(c);
      await readBody();
      const { id } = scope.actor;
      const body = { executor: { id, name: await nameOf(store, scope, id) } };
      await giveApproval(deps, scope, approval, { name: 'begin-execution', body }, { key, receivedAt });
      return respond(approvalView(await findApproval(store, scope, approval.no), scope, urls, now()));
    },
  });
};
