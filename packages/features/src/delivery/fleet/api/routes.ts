import type { Routes } from '../../../api-deps.ts';
import { versionPlanRoute } from './plan.ts';
import { fleetVersionsRoute } from './versions.ts';

export const fleetRoutes: Routes = (app, deps) => {
  fleetVersionsRoute(app, deps);
  versionPlanRoute(app, deps);
};
