import type { Routes } from '../../api-deps.ts';
import { actionRoutes } from './api/action/routes.ts';
import { applyReplyRoute } from './api/apply-reply.ts';
import { attachmentRoute } from './api/attachment.ts';
import { bulkRoutes } from './api/bulk.ts';
import { clocksRoute } from './api/clocks.ts';
import { commandRoutes } from './api/command.ts';
import { contextRoutes } from './api/context.ts';
import { deliveryRoutes } from './api/deliveries.ts';
import { explainRoute } from './api/explain.ts';
import { exportTableRoute } from './api/export-table.ts';
import { listRoute } from './api/list.ts';
import { openRoute } from './api/open.ts';
import { refileRoute } from './api/refile.ts';
import { replyDraftRoutes } from './api/reply-drafts.ts';
import { showRoute } from './api/show.ts';
import { timelineRoute } from './api/timeline.ts';
import { ticketLinkRoutes } from './link/routes.ts';

export const routes: Routes[] = [
  openRoute,
  listRoute,
  showRoute,
  timelineRoute,
  attachmentRoute,
  deliveryRoutes,
  ticketLinkRoutes,
  clocksRoute,
  explainRoute,
  commandRoutes,
  actionRoutes,
  refileRoute,
  contextRoutes,
  bulkRoutes,
  applyReplyRoute,
  replyDraftRoutes,
  exportTableRoute,
];
