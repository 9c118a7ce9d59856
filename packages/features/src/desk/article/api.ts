import type { Routes } from '../../api-deps.ts';
import { readRoutes } from './api/read.ts';
import { reviewRoutes } from './api/review.ts';
import { suggestionRoutes } from './api/suggest.ts';
import { writeRoutes } from './api/write.ts';

export const routes: Routes[] = [readRoutes, writeRoutes, reviewRoutes, suggestionRoutes];
