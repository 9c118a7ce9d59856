import type { Routes } from '../../api-deps.ts';
import { beginExecutionRoute } from './api/begin-execution.ts';
import { challengeRoute } from './api/challenge.ts';
import { delegateRoute } from './api/delegate.ts';
import { editedRoute } from './api/edited.ts';
import { readRoutes } from './api/read.ts';
import { requestRoute } from './api/request.ts';
import { revokeRoute } from './api/revoke.ts';
import { signRoutes } from './api/sign.ts';
import { signersRoute } from './api/signers.ts';
import { ownerLinkRoutes } from './link/routes.ts';

const parts = [
  requestRoute,
  readRoutes,
  signersRoute,
  challengeRoute,
  signRoutes,
  delegateRoute,
  revokeRoute,
  editedRoute,
  beginExecutionRoute,
  ownerLinkRoutes,
];

export const routes: Routes = (app, deps) => {
  for (const add of parts) add(app, deps);
};
