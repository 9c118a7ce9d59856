import { randomUUID } from 'node:crypto';
import { changeStepBodies } from '@perennial/domain/delivery/change/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findApproval, giveApproval } from '../../../platform/approval/api/index.ts';
import { findChange, findOwnChange, tag } from './find.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

export const withdrawChangeRoute: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/changes/:no/withdraw',
    permission: 'change.write',
    summary: 'Withdraw a change that has not begun',
    description: 'Its pending approval is withdrawn too.',
    tag,
    body: changeStepBodies.withdraw,
    keyed: true,
    statuses: { 200: 'The change', 409: 'The change has begun. Roll it back instead' },
    response: changeSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const { no, approval, state } = await findOwnChange(store, scope, c.req.param('no'));
      const { reason } = await readBody();
      const key = idempotencyKey(c);
      const id = `withdraw:${scope.actor.id}:${key ?? randomUUID()}`;
      // The signers first: a change that is gone while its approval waits would be asked for in vain.
      if (approval !== undefined && (state === 'approving' || state === 'approved')) {
        const of = await findApproval(store, scope, approval);
        await giveApproval(deps, scope, of, { name: 'withdraw', body: { reason } }, { key, receivedAt });
      }
      const taken = await store.changes.step(scope, no, { name: 'withdraw' }, { id, at: receivedAt, reason });
      const notices = await store.changeNotices.ofSubject(scope, { type: 'change', id: no });
      for (const notice of notices) await store.changeNotices.callOff(notice);
      return respond(changeView(taken ?? (await findChange(store, scope, no))));
    },
  });
};
