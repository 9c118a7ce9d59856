import type { Routes } from '../../deps.ts';
import { registerAgentRoute } from './register.ts';
import { revokeAgentRoute } from './revoke.ts';

export const agentRoutes: Routes = (app, deps) => {
  registerAgentRoute(app, deps);
  revokeAgentRoute(app, deps);
};
