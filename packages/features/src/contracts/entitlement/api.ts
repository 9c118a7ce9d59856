import type { Routes } from '../../api-deps.ts';
import { recalculationRoutes } from './api/recalculations.ts';
import { entitlementRoutes } from './api/routes.ts';

export const routes: Routes[] = [entitlementRoutes, recalculationRoutes];
