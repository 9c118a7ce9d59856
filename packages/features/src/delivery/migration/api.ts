import type { Routes } from '../../api-deps.ts';
import { acceptRiskRoute } from './api/accept-risk.ts';
import { checkRoute } from './api/check.ts';
import { commandRoutes } from './api/command.ts';
import { draftRoute } from './api/draft.ts';
import { draftTargetRoute } from './api/draft-target.ts';
import { editPlanRoute } from './api/edit-plan.ts';
import { fixRoute } from './api/fix.ts';
import { heldRowsRoute } from './api/held-rows.ts';
import { introspectRoute } from './api/introspect.ts';
import { laterWritesRoute } from './api/later-writes.ts';
import { openRoute } from './api/open.ts';
import { previewRoute } from './api/preview.ts';
import { progressRoute } from './api/progress.ts';
import { proveRoute } from './api/prove.ts';
import { readRoutes } from './api/read.ts';
import { reloadRoute } from './api/reload.ts';
import { reportRoute } from './api/report.ts';
import { retryRowsRoute } from './api/retry-rows.ts';
import { sampleRoute } from './api/sample.ts';
import { uploadRoutes } from './api/uploads.ts';
import { waiveRoute } from './api/waive.ts';

export const routes: Routes = (app, deps) => {
  for (const add of [
    uploadRoutes,
    introspectRoute,
    sampleRoute,
    previewRoute,
    draftRoute,
    draftTargetRoute,
    checkRoute,
    openRoute,
    readRoutes,
    commandRoutes,
    acceptRiskRoute,
    editPlanRoute,
    reloadRoute,
    progressRoute,
    heldRowsRoute,
    fixRoute,
    retryRowsRoute,
    waiveRoute,
    laterWritesRoute,
    proveRoute,
    reportRoute,
  ])
    add(app, deps);
};
