import type { Routes } from '../../api-deps.ts';
import { dashboardRoutes } from './api/dashboards.ts';
import { mappingRoutes } from './api/mappings.ts';
import { metricRoutes } from './api/metrics.ts';

export const routes: Routes[] = [metricRoutes, mappingRoutes, dashboardRoutes];
