/** One POST per command to a single site of an upgrade. */

import { isUpgradeOver } from '@perennial/domain/delivery/upgrade/run/rules';
import {
  type SiteCommand,
  type SiteCommandBodies,
  type SiteCommandName,
  type SiteEnvelope,
  siteCommands,
} from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { siteBodies } from '@perennial/domain/delivery/upgrade/site/commands/schema';
import type { Procedure } from '@perennial/domain/platform/access/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { keyed } from '../../migration/api/index.ts';
import { withRemovals } from '../queries/removals.ts';
import { findSite, findUpgrade, tag, upgradeDeps } from './find.ts';
import { refuseNewerAt } from './newest.ts';
import { resolvePostponement } from './postpone.ts';
import { siteUpgradeSchema } from './site-responses.ts';
import { siteView } from './view.ts';

const summaries: Record<SiteCommandName, string> = {
  'skip': 'Skip a site. If its upgrade has begun, it needs manual follow-up',
  'retry': 'Retry a site’s failed step, or restart a site that has ended',
  'rollback':
    'Roll a site back to its previous version. If that would discard users’ writes, it is held for signatures',
  'keep': 'Withdraw a held rollback: keep the new version, and accept the open findings',
  'release-writers':
    'Let the held accounts and jobs of a blocked or failed site write again. A retry holds them again',
  'accept': 'Accept a finding at a site as a risk',
  'extend-window': 'Give a site an extra maintenance window, starting now',
  'postpone': 'Move a site to its first maintenance window from a date on, and notify its customer',
};

const permissionOf = (name: SiteCommandName): Procedure =>
  name === 'accept' || name === 'keep' ? 'upgrade.accept' : 'upgrade.operate';

const envelopeOf = <N extends SiteCommandName>(
  name: N,
  head: Omit<SiteEnvelope, 'name' | 'body'>,
  body: SiteCommandBodies[N],
): SiteCommand => ({ ...head, name, body }) as SiteCommand;

const isPostponement = (body: object): body is { until: string } =>
  'until' in body && typeof body.until === 'string';

const siteCommandRoute =
  (name: SiteCommandName): Routes =>
  (app, deps) => {
    const { store, urls } = deps;
    const schema = siteBodies[name];
    route(app, {
      method: 'post',
      path: `/v1/upgrades/:no/sites/:site/${name}`,
      permission: permissionOf(name),
      summary: summaries[name],
      tag,
      body: schema,
      keyed: true,
      statuses: { 200: 'The site', 409: 'Not allowed in the current state. `errors[0].code` says why' },
      response: siteUpgradeSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope, receivedAt } = c.var;
        const run = await findUpgrade(store, scope, c.req.param('no'));
        const record = await findSite(store, scope, run.no, c.req.param('site'));
        const key = idempotencyKey(c);
        const body = await readBody();
        if (name === 'rollback') await refuseNewerAt(store, scope, run, record);
        const { actor, requestId } = scope;
        const about = { no: `${run.no}/${record.site}` };
        await keyed(store, scope, about, { name, key, body }, async (id) =>
          upgradeDeps(deps).commandSite(
            { record, isFree: isUpgradeOver(run) },
            envelopeOf(
              name,
              { id, actor, receivedAt, requestId, target: identityOf(record) },
              isPostponement(body) ? await resolvePostponement(store, c.var, { run, record }, body) : body,
            ),
          ),
        );
        const after = await findSite(store, scope, run.no, record.site);
        return respond(siteView(await withRemovals(store, after), urls));
      },
    });
  };

export const siteCommandRoutes: Routes = (app, deps) => {
  for (const name of siteCommands) siteCommandRoute(name)(app, deps);
};
