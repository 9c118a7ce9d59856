import { availabilityRoutes } from './api/availability.ts';
import { falseAlarmRoute } from './api/false-alarm.ts';
import { heartbeatRoute } from './api/heartbeat.ts';
import { historyRoute } from './api/history.ts';
import { maintenanceRoutes } from './api/maintenance.ts';
import { monitorRoutes } from './api/monitors.ts';
import { templateRoutes } from './api/templates.ts';

export const routes = [
  monitorRoutes,
  historyRoute,
  templateRoutes,
  availabilityRoutes,
  heartbeatRoute,
  maintenanceRoutes,
  falseAlarmRoute,
];
