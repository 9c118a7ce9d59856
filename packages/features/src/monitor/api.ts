import { availabilityRoutes } from './api/availability.ts';
import { heartbeatRoute } from './api/heartbeat.ts';
import { historyRoute } from './api/history.ts';
import { maintenanceRoute } from './api/maintenance.ts';
import { monitorRoutes } from './api/monitors.ts';
import { templateRoutes } from './api/templates.ts';

export const routes = [
  monitorRoutes,
  historyRoute,
  templateRoutes,
  availabilityRoutes,
  heartbeatRoute,
  maintenanceRoute,
];
