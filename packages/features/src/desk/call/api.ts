import type { Routes } from '../../api-deps.ts';
import { callRoutes } from './api/routes.ts';
import { callWebhook } from './api/webhook.ts';

export const routes: Routes[] = [callRoutes, callWebhook];
