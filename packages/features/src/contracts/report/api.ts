import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { sealedReportSchema } from './api/responses.ts';
import { sendRoutes } from './api/send.ts';
import { documentLinkRoutes } from './link/routes.ts';

/** Sealing is a write, and on record; the report itself is reporting's to show. */
const sealRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/reports/quarterly',
    permission: 'report.seal',
    summary: 'Finalise the report of an ended period',
    description:
      'Repeating the request returns the same report. A returned report goes to review again. A quarter that ended before the contract’s records begin goes to review only by this request.',
    tag: 'Reports',
    body: reportInput,
    statuses: {
      200: 'The report’s hash, when it was finalised, and its review status',
      409: 'The period has not ended',
    },
    response: sealedReportSchema,
    handle: async (c, { readBody, respond }) => {
      const key = await readBody();
      const sealed = await store.quarterlyReports.seal(c.var.scope, key);
      if (!sealed) throw notFound(msg('contract.notFound', { contract: key.contract }));
      const { hash, sealedAt = 0, review } = sealed;
      return respond({
        ...key,
        hash,
        sealedAt: new Date(sealedAt).toISOString(),
        ...(review ? { review: { state: review.state, approval: review.approval } } : {}),
      });
    },
  });
};

export const routes: Routes[] = [sealRoute, sendRoutes, documentLinkRoutes];
