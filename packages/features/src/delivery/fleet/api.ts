import type { Routes } from '../../api-deps.ts';
import { fleetRoutes } from './api/routes.ts';
import { siteWindowsRoute } from './api/site-windows.ts';

export const routes: Routes[] = [siteWindowsRoute, fleetRoutes];
