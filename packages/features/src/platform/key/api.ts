import type { Routes } from '../../api-deps.ts';
import { customerAccessRoutes } from './api/customer-access.ts';
import { keyRoutes } from './api/routes.ts';

export const routes: Routes[] = [keyRoutes, customerAccessRoutes];
