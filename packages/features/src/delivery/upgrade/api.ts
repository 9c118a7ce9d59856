import type { Routes } from '../../api-deps.ts';
import { checkRoute } from './api/check.ts';
import { commandRoutes } from './api/command.ts';
import { openRoute } from './api/open.ts';
import { progressRoute } from './api/progress.ts';
import { readRoutes } from './api/read.ts';
import { replanRoute } from './api/replan.ts';
import { reportRoute } from './api/report.ts';
import { risksRoute } from './api/risks.ts';
import { siteCommandRoutes } from './api/site-command.ts';
import { siteRoutes } from './api/sites.ts';
import { taskRoutes } from './api/tasks.ts';

export const routes: Routes = (app, deps) => {
  for (const add of [
    checkRoute,
    openRoute,
    readRoutes,
    commandRoutes,
    replanRoute,
    progressRoute,
    siteRoutes,
    siteCommandRoutes,
    taskRoutes,
    reportRoute,
    risksRoute,
  ])
    add(app, deps);
};
