import type { Routes } from '../../api-deps.ts';
import { applyContractRoutes } from './api/apply.ts';
import { concessionsRoute } from './api/concessions.ts';
import { contractImpactRoute } from './api/impact.ts';
import { readContractRoutes } from './api/read.ts';
import { contractSourceRoutes } from './api/source.ts';

export const routes: Routes = (app, deps) => {
  readContractRoutes(app, deps);
  applyContractRoutes(app, deps);
  contractImpactRoute(app, deps);
  concessionsRoute(app, deps);
  contractSourceRoutes(app, deps);
};
