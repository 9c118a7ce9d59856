import type { Routes } from '../../api-deps.ts';
import { outageLinkRoutes } from './api/outage-link.ts';
import { inboundRoutes } from './api/routes.ts';
import { subscriptionLinkRoutes } from './api/subscription-link.ts';

export const routes: Routes[] = [inboundRoutes, outageLinkRoutes, subscriptionLinkRoutes];
