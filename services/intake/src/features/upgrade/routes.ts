import type { Routes } from '../../deps.ts';
import { checkRoute } from './check.ts';
import { commandRoutes } from './command.ts';
import { openRoute } from './open.ts';
import { progressRoute } from './progress.ts';
import { readRoutes } from './read.ts';
import { replanRoute } from './replan.ts';
import { reportRoute } from './report.ts';
import { risksRoute } from './risks.ts';
import { siteCommandRoutes } from './site-command.ts';
import { siteRoutes } from './sites.ts';

export const upgradeRoutes: Routes = (app, deps) => {
  for (const add of [
    checkRoute,
    openRoute,
    readRoutes,
    commandRoutes,
    replanRoute,
    progressRoute,
    siteRoutes,
    siteCommandRoutes,
    reportRoute,
    risksRoute,
  ])
    add(app, deps);
};
