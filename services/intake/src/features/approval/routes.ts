import type { Routes } from '../../deps.ts';
import { beginExecutionRoute } from './begin-execution.ts';
import { challengeRoute } from './challenge.ts';
import { delegateRoute } from './delegate.ts';
import { editedRoute } from './edited.ts';
import { readRoutes } from './read.ts';
import { requestRoute } from './request.ts';
import { revokeRoute } from './revoke.ts';
import { signRoutes } from './sign.ts';

const routes = [
  requestRoute,
  readRoutes,
  challengeRoute,
  signRoutes,
  delegateRoute,
  revokeRoute,
  editedRoute,
  beginExecutionRoute,
];

export const approvalRoutes: Routes = (app, deps) => {
  for (const add of routes) add(app, deps);
};
