import type { Routes } from '../api-deps.ts';
import { paymentRoutes } from './api/payments.ts';
import { statementRoutes } from './api/routes.ts';

export const routes: Routes[] = [statementRoutes, paymentRoutes];
