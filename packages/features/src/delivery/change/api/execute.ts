import { changeStepBodies } from '@perennial/domain/delivery/change/schema';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findApproval, giveApproval, requirePerson } from '../../../platform/approval/api/index.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { findChange, findOwnChange, tag } from './find.ts';
import { requireNoticeOf } from './notice.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

export const executeChangeRoute: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/changes/:no/execute',
    permission: 'change.write',
    summary: 'Execute a change',
    description: 'The caller must be neither the author nor a signer.',
    tag,
    body: changeStepBodies.execute,
    keyed: true,
    statuses: {
      200: 'The change',
      409: 'The change is not approved, the caller wrote or signed it, or its notice period has not ended',
    },
    response: changeSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const record = await findOwnChange(store, scope, c.req.param('no'));
      const { no, approval, state } = record;
      const key = idempotencyKey(c);
      await readBody();
      if (approval === undefined)
        throw new DomainError('approval.needed', msg('change.approvalRequired', { no, state }));
      await requireNoticeOf(store, scope, record, receivedAt);
      const { id } = scope.actor;
      const body = { executor: { id, name: await nameOf(store, scope, id) } };
      const of = await findApproval(store, scope, approval);
      // The approval says whether; the change follows it in the same transaction.
      await giveApproval(deps, scope, of, { name: 'begin-execution', body }, { key, receivedAt });
      return respond(changeView(await findChange(store, scope, no)));
    },
  });
};
