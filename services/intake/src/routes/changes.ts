import type { Routes } from '../deps.ts';
import { announceChangeRoute } from './changes/announce.ts';
import { approveChangeRoute } from './changes/approve.ts';
import { executeChangeRoute } from './changes/execute.ts';
import { openChangeRoute } from './changes/open.ts';
import { readChangeRoutes } from './changes/read.ts';
import { repeatChangeRoute } from './changes/repeat.ts';
import { changeStepRoutes } from './changes/step.ts';
import { withdrawChangeRoute } from './changes/withdraw.ts';

export const changeRoutes: Routes = (app, deps) => {
  for (const add of [
    openChangeRoute,
    repeatChangeRoute,
    readChangeRoutes,
    announceChangeRoute,
    approveChangeRoute,
    executeChangeRoute,
    changeStepRoutes,
    withdrawChangeRoute,
  ])
    add(app, deps);
};
