import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { regulationTrace } from '@perennial/store/regulation/trace';
import type { Routes } from '../../deps.ts';
import { runEntitlements } from '../entitlement/index.ts';
import { findRegulation } from './find.ts';
import { regulationDetailSchema, regulationSchema } from './responses.ts';
import { regulationView, tag, traceView } from './view.ts';

export const readRegulationRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/regulations',
    permission: 'change.read',
    summary: 'Changes of regulations, by the day they take effect',
    tag,
    response: list(regulationSchema),
    handle: async (c) => c.json({ items: (await store.regulations.list(c.var.scope)).map(regulationView) }),
  });
  route(app, {
    method: 'get',
    path: '/v1/regulations/:id',
    permission: 'change.read',
    summary: 'How far each site, document and reader is with it, and what is left until the deadline',
    tag,
    response: regulationDetailSchema,
    handle: async (c) => {
      const { scope } = c.var;
      const regulation = await findRegulation(store, scope, c.req.param('id'));
      const trace = await regulationTrace(store, scope, regulation, now());
      return c.json({
        ...regulationView(regulation),
        ...traceView(trace),
        entitlements: await runEntitlements(store, scope, `regulation/${regulation.id}`),
      });
    },
  });
};
