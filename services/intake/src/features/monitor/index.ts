import { availabilityRoutes } from './availability.ts';
import { heartbeatRoute } from './heartbeat.ts';
import { historyRoute } from './history.ts';
import { monitorRoutes } from './monitors.ts';
import { templateRoutes } from './templates.ts';

export const monitoringRoutes = [
  monitorRoutes,
  historyRoute,
  templateRoutes,
  availabilityRoutes,
  heartbeatRoute,
];

export { monitorViews } from './read.ts';
