import type { Routes } from '../../deps.ts';
import { courseRoutes } from './courses.ts';
import { competenceRoutes } from './records.ts';
import { sessionRoutes } from './sessions.ts';

export const trainingRoutes: Routes[] = [courseRoutes, sessionRoutes, competenceRoutes];
