import { closed } from '@perennial/domain/input/closed';
import { reasonIfChanged } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { addAction } from '@perennial/feature-kit/record/actions';
import { addReadRoutes, tagOf } from '@perennial/feature-kit/record/read-routes';
import { requireAction } from '@perennial/service-kit/may';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import type { Session } from '@perennial/store/core/transaction';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { priceOf, reversePrice } from '../../../billing/statement/actions/price.ts';
import { addPriceRoutes } from '../../../billing/statement/api/index.ts';
import { meteringOf } from '../../../contracts/entitlement/api/index.ts';
import { drawOfHeld, recordHeld } from '../actions/record-held.ts';
import { drawsOf } from '../actions/schedule.ts';
import { newHeldTraining } from '../model.ts';
import { heldTraining, trainingSession } from '../records.ts';
import type { HeldTraining } from '../rules.ts';

const schema = model('HeldTraining', {
  no: z.string(),
  customer: z.string(),
  title: z.string(),
  heldOn: z.string(),
  hours: z.number().optional(),
  ticket: z.string().optional().describe('The service request that ordered it'),
  attendees: z.array(z.object({ name: z.string(), person: z.string().optional() })),
  state: z.enum(['held', 'cancelled']),
  price: z.int().optional(),
  currency: z.string().optional(),
  by: z.object({ id: z.string(), name: z.string() }).describe('Who recorded it'),
  openedAt: instant,
});

export const heldRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const of = async (record: HeldTraining, scope: Scope) => {
    const { amount: price, currency } = (await priceOf(store, scope, record.no)) ?? {};
    return { ...record, price, currency };
  };
  const release = async (session: Session, scope: Scope, draw: Draw): Promise<void> => {
    await store.draws.settle(session, draw, false);
    if (draw.serviceRequest) await store.draws.excludePriced(session, scope, draw.serviceRequest.no);
  };
  const target = { type: heldTraining, records: store.heldTrainings, view: { schema, of } };
  addReadRoutes(app, heldTraining, store.heldTrainings, target.view);
  route(app, {
    method: 'post',
    path: '/v1/held-trainings',
    permission: 'course.write',
    summary: 'Record a training that was held, without a course or marks',
    description:
      'The same customer, title and day again return the first one, with any further attendees added.',
    tag: tagOf(heldTraining),
    body: newHeldTraining,
    response: schema,
    statuses: { 201: 'The training' },
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, body] = [c.var, await readBody()];
      if (body.price !== undefined) requireAction(scope, 'price.write');
      const { ticket, customer } = body;
      const { serviceRequest } = await meteringOf(deps, scope, {
        ticket,
        kind: 'training',
        customers: [customer],
      });
      return respond(
        await of(await recordHeld(deps, scope, { ...body, ticket: serviceRequest?.no }), scope),
        201,
      );
    },
  });
  addAction(app, target, {
    name: 'cancel',
    summary: 'Cancel a training that was recorded by mistake, with its price or its use of the allowance',
    body: closed({ reason: reasonIfChanged.describe('For the audit trail') }),
    async apply(old, { reason }, scope) {
      if (await priceOf(store, scope, old.no)) requireAction(scope, 'price.write');
      return { record: { ...old, state: 'cancelled' as const }, action: 'cancelled', reason };
    },
    async also(session, { scope, old }) {
      await store.draws.settle(session, drawOfHeld(old), false);
      await reversePrice(deps, session, scope, old.no);
      if (old.ticket) await store.draws.includeAgain(session, scope, old.ticket);
    },
  });
  addPriceRoutes(app, deps, {
    ...target,
    workOf: (record) => (record.state === 'held' ? record : undefined),
    release: (session, scope, record) => release(session, scope, drawOfHeld(record)),
  });
  addPriceRoutes(app, deps, {
    type: trainingSession,
    records: store.trainingSessions,
    workOf: ({ no, title, customer, contract, state }) =>
      state === 'held' && customer ? { no, title, customer, contract } : undefined,
    async release(session, scope, record) {
      for (const draw of drawsOf(record)) await release(session, scope, draw);
    },
  });
};
