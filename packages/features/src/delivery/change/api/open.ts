import { changeBody } from '@perennial/domain/delivery/change/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import { customerOf } from './check.ts';
import { enterChange } from './enter.ts';
import { tag } from './find.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

export const openChangeRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/changes',
    permission: 'change.write',
    summary: 'Open a change request',
    description:
      'For a planned change of configuration, an interface or data. The caller becomes the author.',
    tag,
    body: changeBody,
    keyed: true,
    statuses: { 201: 'The change. `next` lists the available steps' },
    response: changeSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const key = idempotencyKey(c);
      const { source, repeatable, ...body } = await readBody();
      const customer = await customerOf(store, scope, body);
      const more = { ...(source ? { source } : {}), ...(repeatable ? { repeatable } : {}) };
      const of = { key, body: { ...body, ...more }, openedAt: receivedAt };
      return respond(changeView(await enterChange(store, scope, { ...body, ...more, customer }, of)), 201);
    },
  });
};
