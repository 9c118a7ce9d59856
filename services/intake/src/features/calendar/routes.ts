import type { Routes } from '../../deps.ts';
import { applyCalendarRoute } from './apply.ts';
import { importHolidaysRoute } from './holidays.ts';
import { calendarImpactRoute } from './impact.ts';
import { readCalendarRoutes } from './read.ts';

export const calendarRoutes: Routes = (app, deps) => {
  readCalendarRoutes(app, deps);
  applyCalendarRoute(app, deps);
  importHolidaysRoute(app, deps);
  calendarImpactRoute(app, deps);
};
