import { refusalOfModel, repeatOf } from '@perennial/domain/delivery/change/repeat';
import { changeStepBodies } from '@perennial/domain/delivery/change/schema';
import { DomainError } from '@perennial/domain/errors';
import { messageOf, msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import type { Routes } from '../../../api-deps.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import { customerOf } from './check.ts';
import { enterChange } from './enter.ts';
import { findOwnChange, tag } from './find.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

export const repeatChangeRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/changes/:no/repeat',
    permission: 'change.write',
    summary: 'Open a standard change from this one',
    description: 'If the signers agreed to repeats, a repeat needs only a lead’s signature.',
    tag,
    body: changeStepBodies.repeat,
    keyed: true,
    statuses: { 201: 'The new change', 409: 'This change cannot be repeated. `errors` says why' },
    response: changeSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const key = idempotencyKey(c);
      const model = await findOwnChange(store, scope, c.req.param('no'));
      const { source, sites, ...given } = await readBody();
      const others = sites?.flatMap((site, i) => {
        const message = msg('change.siteNotCovered', { no: model.no, site });
        return model.sites.includes(site) ? [] : [{ path: `/sites/${i}`, code: 'model.site', ...message }];
      });
      if (others && others.length > 0) throw invalid(others);
      const repeats = await everyItem((page) => store.changes.list(scope, { model: model.no, ...page }));
      const refusal = refusalOfModel(model, repeats, receivedAt);
      if (refusal)
        throw new DomainError(
          'change.refused',
          msg('change.cannotRepeat', { no: model.no, cause: messageOf(refusal) }),
          {
            errors: [{ path: '', ...refusal }],
          },
        );
      const more = { ...(source ? { source } : {}), ...(sites ? { sites } : {}) };
      const content = repeatOf(model, { ...given, ...more });
      await customerOf(store, scope, content);
      const of = { key, body: { model: model.no, ...given, ...more }, openedAt: receivedAt };
      return respond(changeView(await enterChange(store, scope, content, of)), 201);
    },
  });
};
