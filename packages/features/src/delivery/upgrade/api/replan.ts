import { isUpgradeOver } from '@perennial/domain/delivery/upgrade/run/rules';
import { upgradeTermsOf } from '@perennial/domain/delivery/upgrade/run/terms/of-plan';
import { maxReason, reasonText } from '@perennial/domain/platform/reason/schema';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { planBody } from '@perennial/feature-kit/http/plan-body';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { knownHours } from '@perennial/store/contracts/contract/known-hours';
import { everyItem } from '@perennial/store/every-item';
import type { Routes } from '../../../api-deps.ts';
import { authorOf, keyed } from '../../migration/api/index.ts';
import { findUpgrade, ruleError, tag } from './find.ts';
import { envelopeOf, giveUpgrade } from './give.ts';
import { faultsAmong, inspectPlan, readPlanBody } from './inspect.ts';
import { upgradeSchema } from './responses.ts';
import { upgradeView } from './view.ts';

const body = planBody.extend({ reason: reasonText.optional() });

export const replanRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/upgrades/:no/replan',
    record: 'upgrade/:no',
    byWorkflow: true,
    permission: 'upgrade.plan',
    summary: 'Replace the plan for waves that have not begun',
    description: `Signatures of the old plan become void. With YAML as the body, send the reason (at most ${maxReason} characters) in X-Reason.`,
    tag,
    body,
    keyed: true,
    statuses: { 200: 'The upgrade', 409: 'A wave is running, or the plan is unchanged' },
    response: upgradeSchema,
    handle: async (c, { respond, checkVersion }) => {
      const { scope, receivedAt } = c.var;
      const record = await findUpgrade(store, scope, c.req.param('no'));
      const condition = (await checkVersion()) && { basedOn: record.planHash };
      if (isUpgradeOver(record)) throw ruleError('state.over');
      // Said before anything of the plan: held against a wave under way it would have faults it does not have.
      const { no, planVersion, change } = record;
      const sites = await everyItem((page) => store.siteUpgrades.list(scope, no, page));
      const touched = sites.filter(({ wave, state }) => wave > 0 && state !== 'planned');
      // The upgrade hears a little later that a single site was taken up again.
      const isUnderWay = touched.some(({ outcome }) => outcome === undefined);
      if (isUnderWay || record.waves.some(({ state, sites: of }) => state !== 'planned' && of.open > 0))
        throw ruleError('wave.running');
      const { id: author } = await authorOf(store, scope);
      const key = idempotencyKey(c);
      const { given, body: json } = await readPlanBody(c, body, deps, scope);
      const reason = json?.reason ?? requireReason(readReason(c), msg('reason.planChanges'));
      const { hash, plan, text } = given;
      if (hash === record.planHash) throw ruleError('plan.same');
      const begun = touched.map(({ site }) => site);
      const about = { author, begun, ...(change === undefined ? {} : { change }) };
      const { findings, customer } = await inspectPlan(deps, scope, given, about);
      const faults = faultsAmong(findings);
      if (faults.length > 0) throw invalid(faults);
      const name = 'replan';
      const after = await keyed(store, scope, record, { name, key, body: { hash, reason } }, async (id) => {
        // There before the upgrade may follow it.
        await store.upgrades.putPlan(scope, { hash, plan, text }, { no, reason });
        const known = await knownHours(store, scope, customer, receivedAt);
        const terms = upgradeTermsOf(plan, customer, known);
        const edit = { planHash: hash, planVersion: planVersion + 1, terms, reason, ...condition };
        const { actor, requestId } = scope;
        return giveUpgrade(deps, scope, record, envelopeOf(name, { id, actor, receivedAt, requestId }, edit));
      });
      return respond(upgradeView(after, urls));
    },
  });
};
