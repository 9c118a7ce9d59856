import type { Routes } from '../../deps.ts';
import { acknowledgeNoticeRoute } from './acknowledge.ts';
import { readNoticeRoutes } from './read.ts';

export const changeNoticeRoutes: Routes = (app, deps) => {
  readNoticeRoutes(app, deps);
  acknowledgeNoticeRoute(app, deps);
};
