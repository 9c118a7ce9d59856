import type { Routes } from '../../api-deps.ts';
import { requestTypeRoutes } from './api/request-types.ts';
import { ruleRoutes } from './api/ticket-rules.ts';
import { viewRoutes } from './api/views.ts';

export const routes: Routes[] = [requestTypeRoutes, ruleRoutes, viewRoutes];
