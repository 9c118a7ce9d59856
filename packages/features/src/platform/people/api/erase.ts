/** The erasure of a person: one administrator asks, another confirms, and what came of it can be read at any time. */

import type { Erasure, ErasureStep } from '@perennial/domain/platform/erasure/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { iso } from '@perennial/domain/time/iso';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { erasureSchema } from './responses.ts';

const body = z.strictObject({ reason: reasonText });

const stepOf = ({ at, ...step }: ErasureStep) => ({ ...step, at: iso(at) });

export const viewOf = ({ tenant: _, asked, confirmed, cancelled, doneAt, ...erasure }: Erasure) => ({
  ...erasure,
  asked: stepOf(asked),
  ...(confirmed === undefined ? {} : { confirmed: stepOf(confirmed) }),
  ...(cancelled === undefined ? {} : { cancelled: stepOf(cancelled) }),
  ...(doneAt === undefined ? {} : { doneAt: iso(doneAt) }),
});

export const eraseRoutes: Routes = (app, { store }) => {
  const { erasures } = store;
  const tag = 'People';
  route(app, {
    method: 'post',
    path: '/v1/people/:id/erase',
    permission: 'person.erase',
    summary: 'Request the erasure of a person',
    description:
      'The id is a person’s, a contact’s from `/v1/customers/{id}/people`, or a ticket’s number for its requester. Nothing is erased until a second person confirms.',
    tag,
    body,
    reason: 'always',
    statuses: {
      201: 'The erasure awaits confirmation',
      409: '`erasure.handOver` lists the duties to reassign first',
    },
    response: erasureSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await erasures.person(scope, c.req.param('id'));
      const { reason } = await readBody();
      return respond(viewOf(await erasures.ask(scope, id, reason)), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/erase/confirm',
    permission: 'person.erase',
    summary: 'Confirm an erasure',
    description: 'The caller must not be the requester. It cannot be undone afterwards.',
    tag,
    body,
    reason: 'always',
    statuses: { 202: 'The erasure has started' },
    response: erasureSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await erasures.person(scope, c.req.param('id'));
      const { reason } = await readBody();
      return respond(viewOf(await erasures.confirm(scope, id, reason)), 202);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/erase/cancel',
    permission: 'person.erase',
    summary: 'Cancel an unconfirmed erasure',
    tag,
    body,
    reason: 'always',
    response: erasureSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await erasures.person(scope, c.req.param('id'));
      const { reason } = await readBody();
      return respond(viewOf(await erasures.cancel(scope, id, reason)));
    },
  });
};
