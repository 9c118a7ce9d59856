import type { Routes } from '../../api-deps.ts';
import { announceChangeRoute } from './api/announce.ts';
import { approveChangeRoute } from './api/approve.ts';
import { changeAttachmentRoute } from './api/attachment.ts';
import { executeChangeRoute } from './api/execute.ts';
import { openChangeRoute } from './api/open.ts';
import { readChangeRoutes } from './api/read.ts';
import { repeatChangeRoute } from './api/repeat.ts';
import { changeStepRoutes } from './api/step.ts';
import { withdrawChangeRoute } from './api/withdraw.ts';

export const routes: Routes = (app, deps) => {
  for (const add of [
    openChangeRoute,
    repeatChangeRoute,
    readChangeRoutes,
    changeAttachmentRoute,
    announceChangeRoute,
    approveChangeRoute,
    executeChangeRoute,
    changeStepRoutes,
    withdrawChangeRoute,
  ])
    add(app, deps);
};
