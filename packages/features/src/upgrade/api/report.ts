import { approvalsOf, upgradeReport } from '@perennial/domain/upgrade/report/report';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import type { Routes } from '../../api-deps.ts';
import { findUpgrade, tag } from './find.ts';
import { lossView } from './loss.ts';
import { upgradeReportSchema } from './responses.ts';

export const reportRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/report',
    permission: 'upgrade.read',
    summary: 'Get an upgrade’s report',
    description:
      'Signatures with their warnings, each site’s outcome, and rollbacks with their verification and losses.',
    tag,
    response: upgradeReportSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findUpgrade(store, scope, c.req.param('no'));
      const sites = await everyItem((page) => store.siteUpgrades.list(scope, record.no, page));
      const [signed, warnings] = await Promise.all([
        Promise.all(approvalsOf(record, sites).map(({ no }) => store.approvals.get(scope, no))),
        store.upgrades.warnings(record),
      ]);
      const report = upgradeReport(
        record,
        sites,
        signed.flatMap((one) => one ?? []),
        warnings,
      );
      return respond({ ...report, losses: report.losses.map(lossView) });
    },
  });
};
