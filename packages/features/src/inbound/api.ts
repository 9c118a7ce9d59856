import type { Routes } from '../api-deps.ts';
import { outageLinkRoutes } from './api/outage-link.ts';
import { inboundRoutes } from './api/routes.ts';

export const routes: Routes[] = [inboundRoutes, outageLinkRoutes];
