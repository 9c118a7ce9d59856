import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { loadUpgradeReport } from '../queries/report.ts';
import { tag } from './find.ts';
import { lossView } from './loss.ts';
import { upgradeReportSchema } from './report-responses.ts';

export const reportRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/report',
    permission: 'upgrade.read',
    summary: 'Get an upgrade’s report',
    description:
      'Signatures with their warnings, each site’s outcome, and rollbacks with their verification and losses.',
    tag,
    query: z.object({
      reader: z
        .enum(['staff', 'customer'])
        .default('staff')
        .describe('`customer` omits the names of databases that are not covered'),
    }),
    response: upgradeReportSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const report = await loadUpgradeReport(
        store,
        scope,
        c.req.param('no'),
        scope.customer ? 'customer' : readQuery().reader,
      );
      return respond({ ...report, losses: report.losses.map(lossView) });
    },
  });
};
