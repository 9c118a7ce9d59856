import type { Routes } from '../../deps.ts';
import { dashboardRoutes } from './dashboards.ts';
import { mappingRoutes } from './mappings.ts';
import { metricRoutes } from './metrics.ts';

export { requestKey } from './deps.ts';

export const biRoutes: Routes[] = [metricRoutes, mappingRoutes, dashboardRoutes];
