import { addReadRoutes } from '@perennial/feature-kit/record/read-routes';
import type { Routes } from '../../api-deps.ts';
import { runEntitlements } from '../../contracts/entitlement/api/index.ts';
import { addRegulationRoute } from './api/add.ts';
import { documentDoneRoute } from './api/document.ts';
import { regulationDetailSchema, regulationSchema } from './api/responses.ts';
import { withDueAt } from './api/view.ts';
import { requirementTraces } from './queries/requirements.ts';
import { regulationTrace } from './queries/trace.ts';
import { regulation } from './records.ts';

export const routes: Routes = (app, deps) => {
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
        const requirements = await requirementTraces(
          store,
          scope,
          record.id,
          trace.sites.map(({ site }) => site),
        );
        return { ...withDueAt(record, scope), ...trace, readers, requirements, entitlements };
      },
    },
  );
  addRegulationRoute(app, deps);
  documentDoneRoute(app, deps);
};
