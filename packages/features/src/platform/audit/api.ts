import type { Routes } from '../../api-deps.ts';
import { auditEventsRoute } from './api/events.ts';
import { auditExportRoute } from './api/export.ts';
import { auditRestoredRoute } from './api/restored.ts';
import { auditRoutes } from './api/routes.ts';
import { versionRoute } from './api/version.ts';

export const routes: Routes[] = [
  auditRoutes,
  auditEventsRoute,
  auditExportRoute,
  auditRestoredRoute,
  versionRoute,
];
