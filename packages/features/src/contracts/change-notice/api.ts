import type { Routes } from '../../api-deps.ts';
import { acknowledgeNoticeRoute } from './api/acknowledge.ts';
import { readNoticeRoutes } from './api/read.ts';

export const routes: Routes = (app, deps) => {
  readNoticeRoutes(app, deps);
  acknowledgeNoticeRoute(app, deps);
};
