import type { Routes } from '../../api-deps.ts';
import { lossRoutes } from './api/loss.ts';
import { renewalRoutes } from './api/renewal.ts';

export const routes: Routes[] = [renewalRoutes, lossRoutes];
