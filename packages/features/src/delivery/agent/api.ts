import type { Routes } from '../../api-deps.ts';
import { registerAgentRoute } from './api/register.ts';
import { revokeAgentRoute } from './api/revoke.ts';

export const routes: Routes = (app, deps) => {
  registerAgentRoute(app, deps);
  revokeAgentRoute(app, deps);
};
