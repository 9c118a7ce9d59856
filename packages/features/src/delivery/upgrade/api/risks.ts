import { evidenceFields, instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { acceptedRisks } from '@perennial/store/delivery/upgrade/accepted-risks';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findUpgrade, tag } from './find.ts';

const riskSchema = model('UpgradeRisk', {
  site: z.string().optional().describe('Absent for a finding of the whole upgrade'),
  finding: z.string(),
  ...evidenceFields,
  by: z.string(),
  at: instant,
  reason: z.string(),
});

export const risksRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/risks',
    permission: 'upgrade.read',
    summary: 'List the findings that were accepted as risks',
    description: 'With who accepted each, when and why. Oldest first.',
    tag,
    response: list(riskSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findUpgrade(store, scope, c.req.param('no'));
      const sites = await everyItem((page) => store.siteUpgrades.list(scope, record.no, page));
      return respond({ items: await acceptedRisks(store, record, sites) });
    },
  });
};
