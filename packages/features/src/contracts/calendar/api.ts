import type { Routes } from '../../api-deps.ts';
import { applyCalendarRoute } from './api/apply.ts';
import { importHolidaysRoute } from './api/holidays.ts';
import { calendarImpactRoute } from './api/impact.ts';
import { readCalendarRoutes } from './api/read.ts';

export const routes: Routes = (app, deps) => {
  readCalendarRoutes(app, deps);
  applyCalendarRoute(app, deps);
  importHolidaysRoute(app, deps);
  calendarImpactRoute(app, deps);
};
