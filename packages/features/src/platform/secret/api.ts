import type { Routes } from '../../api-deps.ts';
import { dataKeyRoutes } from './api/data-keys.ts';
import { secretRoutes } from './api/routes.ts';

export const routes: Routes[] = [secretRoutes, dataKeyRoutes];
