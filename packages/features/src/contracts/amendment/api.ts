import type { Routes } from '../../api-deps.ts';
import { acknowledgementRoutes } from './api/acknowledgements.ts';
import { paperRoutes } from './api/papers.ts';

export const routes: Routes[] = [acknowledgementRoutes, paperRoutes];
