/** The OpenAPI document, and a page that shows it without loading anything from the internet. */
import { declareRoute } from '@perennial/service-kit/may-declare';
import { publicDocs, serveOpenApi } from '@perennial/service-kit/openapi';
import type { Routes } from '../../api-deps.ts';
import { docsPage } from './api/page.ts';

export const routes: Routes = (app, { urls }) => {
  const about = 'Tickets, contracts, master data, approvals, migrations and upgrades.';
  const document = serveOpenApi(app, 'Perennial intake', about, urls.self);
  let page: string | undefined;
  declareRoute(app, 'get', '/docs', publicDocs);
  app.get('/docs', (c) => {
    page ??= docsPage(document(), urls.self);
    return c.html(page, 200, { 'Content-Security-Policy': "default-src 'none'; style-src 'unsafe-inline'" });
  });
};
