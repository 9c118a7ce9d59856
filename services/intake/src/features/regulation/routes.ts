import type { Routes } from '../../deps.ts';
import { addRegulationRoute } from './add.ts';
import { documentDoneRoute } from './document.ts';
import { readRegulationRoutes } from './read.ts';

export const regulationRoutes: Routes = (app, deps) => {
  for (const add of [addRegulationRoute, readRegulationRoutes, documentDoneRoute]) add(app, deps);
};
