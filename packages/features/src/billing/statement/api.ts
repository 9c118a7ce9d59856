import type { Routes } from '../../api-deps.ts';
import { accountRoutes } from './api/accounts.ts';
import { customerPaymentRoutes } from './api/customer-payments.ts';
import { itemRoutes } from './api/items.ts';
import { payeeRoutes } from './api/payee.ts';
import { paymentRoutes } from './api/payments.ts';
import { statementRoutes } from './api/routes.ts';

export const routes: Routes[] = [
  statementRoutes,
  paymentRoutes,
  itemRoutes,
  accountRoutes,
  customerPaymentRoutes,
  payeeRoutes,
];
