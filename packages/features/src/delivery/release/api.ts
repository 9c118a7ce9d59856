import type { Routes } from '../../api-deps.ts';
import { addReleaseRoute } from './api/add.ts';
import { artefactRoutes } from './api/artefacts.ts';
import { releaseCompatibilityRoute } from './api/compatibility.ts';
import { readReleaseRoutes } from './api/read.ts';
import { withdrawReleaseRoute } from './api/withdraw.ts';

export const routes: Routes = (app, deps) => {
  addReleaseRoute(app, deps);
  artefactRoutes(app, deps);
  readReleaseRoutes(app, deps);
  releaseCompatibilityRoute(app, deps);
  withdrawReleaseRoute(app, deps);
};
