/** The competence matrix, and what is added to a training record afterwards. */

import { DomainError, notFound } from '@perennial/domain/errors';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import { msg } from '@perennial/messages/message';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { competenceQuery, effectBody } from '../model.ts';
import { competenceOn } from '../queries/facts.ts';
import { findTraining } from '../queries/find.ts';
import { recordSchema, standingSchema } from './responses.ts';
import { distribute } from './shared.ts';

const tag = 'Training';

export const competenceRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const { training } = store.identity;
  route(app, {
    method: 'get',
    path: '/v1/competence',
    permission: 'course.read',
    summary: 'List who must read or learn what, and whether they have, now or on a past date',
    description:
      'A customer’s owner gets that customer’s people. Other users of a customer get only themselves.',
    tag,
    query: competenceQuery,
    response: list(standingSchema),
    handle: async (c, { readQuery, respond }) => {
      const standings = await competenceOn(store, c.var.scope, now(), readQuery());
      return respond({ items: standings });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/training/:id/effect',
    permission: 'training.evaluate',
    summary: 'Evaluate the effect of a training',
    description: 'Possible once, and not for your own training. An ineffective training is due again.',
    tag,
    body: effectBody,
    response: recordSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record: found } = await findTraining(store, scope, c.req.param('id'));
      const effect = { ...(await readBody()), by: scope.actor.id, at: now() };
      if (found.person === scope.actor.id) throw new DomainError('auth.forbidden', msg('training.ownEffect'));
      const record = await training.amend(scope, found.id, 'training.evaluated', (old) => {
        if (old.effect) throw new DomainError('record.illegalTransition', msg('training.evaluated'));
        return { effect };
      });
      await distribute(deps, scope, found.course);
      return respond(record ?? found);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/training/:id/confirm',
    permission: 'document.confirm',
    summary: 'Confirm your own training record',
    tag,
    response: recordSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { record: found } = await findTraining(store, scope, c.req.param('id'));
      if (found.person !== scope.actor.id) throw notFound(msg('record.notFound', { id: found.id }));
      const key = personalKeyOf(scope);
      const confirm = (old: TrainingRecord) =>
        old.confirmedAt === undefined ? { confirmedAt: now(), ...(key && { key }) } : undefined;
      const record = await training.amend(scope, found.id, 'training.confirmed', confirm);
      return respond(record ?? found);
    },
  });
};
