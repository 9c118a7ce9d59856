import type { Routes } from '../../deps.ts';
import { advisoryRoutes } from './advisories.ts';
import { backupRoutes } from './backups.ts';
import { drillRoutes } from './drills.ts';
import { reviewRoutes } from './reviews.ts';

export const protectionRoutes: Routes = (app, deps) => {
  for (const add of [backupRoutes, drillRoutes, reviewRoutes, advisoryRoutes]) add(app, deps);
};
