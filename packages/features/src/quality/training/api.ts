import type { Routes } from '../../api-deps.ts';
import { courseRoutes } from './api/courses.ts';
import { heldRoutes } from './api/held.ts';
import { manualRecordRoutes } from './api/manual-records.ts';
import { competenceRoutes } from './api/records.ts';
import { sessionRoutes } from './api/sessions.ts';

export const routes: Routes[] = [
  courseRoutes,
  sessionRoutes,
  heldRoutes,
  competenceRoutes,
  manualRecordRoutes,
];
