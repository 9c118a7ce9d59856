import type { Routes } from '../api-deps.ts';
import { accountRoutes } from './api/accounts.ts';
import { itemRoutes } from './api/items.ts';
import { paymentRoutes } from './api/payments.ts';
import { statementRoutes } from './api/routes.ts';

export const routes: Routes[] = [statementRoutes, paymentRoutes, itemRoutes, accountRoutes];
