import type { Routes } from '../../deps.ts';
import { bulkRoutes } from './bulk.ts';
import { clocksRoute } from './clocks.ts';
import { commandRoutes } from './command.ts';
import { explainRoute } from './explain.ts';
import { listRoute } from './list.ts';
import { openRoute } from './open.ts';
import { showRoute } from './show.ts';
import { timelineRoute } from './timeline.ts';

export const ticketRoutes: Routes[] = [
  openRoute,
  listRoute,
  showRoute,
  timelineRoute,
  clocksRoute,
  explainRoute,
  commandRoutes,
  bulkRoutes,
];
