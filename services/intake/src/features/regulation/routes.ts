import { regulation } from '@perennial/domain/regulation/record';
import { regulationTrace } from '@perennial/store/regulation/trace';
import type { Routes } from '../../deps.ts';
import { runEntitlements } from '../entitlement/index.ts';
import { addReadRoutes } from '../record/index.ts';
import { addRegulationRoute } from './add.ts';
import { documentDoneRoute } from './document.ts';
import { regulationDetailSchema, regulationSchema } from './responses.ts';
import { withDueAt } from './view.ts';

export const regulationRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  addReadRoutes(
    app,
    regulation,
    store.regulations,
    { schema: regulationSchema, of: withDueAt },
    {
      schema: regulationDetailSchema,
      of: async (record, scope) => {
        const { reading: readers, ...trace } = await regulationTrace(store, scope, record, now());
        const entitlements = await runEntitlements(store, scope, `regulation/${record.id}`);
        return { ...withDueAt(record), ...trace, readers, entitlements };
      },
    },
  );
  addRegulationRoute(app, deps);
  documentDoneRoute(app, deps);
};
