import type { Routes } from '../../api-deps.ts';
import { rotaFeedRoutes } from './api/feed.ts';
import { rotaRoutes } from './api/routes.ts';

export const routes: Routes[] = [rotaRoutes, rotaFeedRoutes];
