import type { Routes } from '../../api-deps.ts';
import { evidenceRoutes } from './api/evidence.ts';
import { importRoute } from './api/import.ts';
import { readRoutes } from './api/read.ts';
import { writeRoutes } from './api/write.ts';

export const routes: Routes = (app, deps) => {
  for (const add of [readRoutes, writeRoutes, importRoute, evidenceRoutes]) add(app, deps);
};
