import type { Routes } from '../../deps.ts';
import { announceChangeRoute } from './announce.ts';
import { approveChangeRoute } from './approve.ts';
import { changeAttachmentRoute } from './attachment.ts';
import { executeChangeRoute } from './execute.ts';
import { interfaceChangeRoute } from './interface.ts';
import { openChangeRoute } from './open.ts';
import { readChangeRoutes } from './read.ts';
import { repeatChangeRoute } from './repeat.ts';
import { changeStepRoutes } from './step.ts';
import { withdrawChangeRoute } from './withdraw.ts';

export const changeRoutes: Routes = (app, deps) => {
  for (const add of [
    interfaceChangeRoute,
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
