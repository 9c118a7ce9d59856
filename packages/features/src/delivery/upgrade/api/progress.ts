import { activeWaves, upgradeProgress } from '@perennial/domain/delivery/upgrade/progress/progress';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { answerLive } from '@perennial/feature-kit/http/answer-live';
import { route } from '@perennial/service-kit/route';
import { phaseCalendars } from '@perennial/store/contracts/calendar/of-phases';
import type { Routes } from '../../../api-deps.ts';
import { findUpgrade, tag } from './find.ts';
import { withLossView } from './loss.ts';
import { upgradeProgressSchema } from './progress-responses.ts';

type Seen = { outcome?: string; rev: number; record: UpgradeRecord; sites: SiteUpgrade[] };

export const progressRoute: Routes = (app, { store, now, upgrades }) => {
  const withSites = async (scope: Scope, record: UpgradeRecord): Promise<Seen> => {
    const pages = await Promise.all(
      // A wave has at most 50.
      activeWaves(record).map((wave) => store.siteUpgrades.list(scope, record.no, { wave, limit: 50 })),
    );
    const { rev, outcome } = record;
    const sites = pages
      .flatMap(({ items }) => items)
      .map((site) => ({ ...site, heldRollback: withLossView(site.heldRollback) }));
    return { rev, record, sites, ...(outcome === undefined ? {} : { outcome }) };
  };
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/progress',
    permission: 'upgrade.read',
    summary: 'Get an upgrade’s progress',
    description:
      'With `Accept: text/event-stream`, sends a `progress` event at each change and `end` when the upgrade ends.',
    tag,
    response: upgradeProgressSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findUpgrade(store, scope, c.req.param('no'));
      return answerLive(c, await withSites(scope, record), {
        read: async () => {
          const next = await store.upgrades.get(scope, record.no);
          return next && withSites(scope, next);
        },
        schema: upgradeProgressSchema,
        shown: async (seen) =>
          upgradeProgress(seen.record, seen.sites, now(), await phaseCalendars(store, seen.record)),
        respond,
        stopping: upgrades?.stopping,
      });
    },
  });
};
