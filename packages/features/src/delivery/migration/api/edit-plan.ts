import { loadChanges, smokeChanges } from '@perennial/domain/delivery/migration/plan/correction';
import { withReplaces } from '@perennial/domain/delivery/migration/plan/with-replaces';
import { invalidField } from '@perennial/domain/errors';
import { maxReason, reasonText } from '@perennial/domain/platform/reason/schema';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { envelopeOf } from './command.ts';
import { rehearsalHolds, relevantFaults, requireSameLoad, requireSameTarget } from './correction.ts';
import { authorOf, findRun, requireOpen, ruleError, tag } from './find.ts';
import { giveMigration } from './give.ts';
import { faultsAmong, inspectPlan, judgeOf } from './inspect.ts';
import { keyed } from './keyed.ts';
import { planBody, readPlanBody } from './plan-body.ts';
import { migrationSchema } from './responses/run.ts';
import { termsAfter } from './terms.ts';
import { runView } from './view.ts';

/** Asked for first, so that a plan of thousands of lines is not judged in vain. */
const body = planBody.extend({ reason: reasonText });

export const editPlanRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/edit-plan',
    record: 'migration/:no',
    byWorkflow: true,
    permission: 'migration.plan',
    summary: 'Replace a migration’s plan',
    description: `Signatures of the old plan become void. Changes to cutover, quarantine, phases or hypercareMs keep the loaded rows and are possible until the cutover. Any other change restarts the migration and is possible only before the load. With YAML as the body, send the reason (at most ${maxReason} characters) in X-Reason.`,
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'The migration',
      409: 'The edit would affect a load that has begun, or the plan is unchanged',
    },
    response: migrationSchema,
    handle: async (c, { respond, checkVersion }) => {
      const { scope, receivedAt } = c.var;
      const record = await findRun(store, scope, c.req.param('no'));
      const condition = (await checkVersion()) && { basedOn: record.planHash };
      await authorOf(store, scope);
      const key = idempotencyKey(c);
      const read = await readPlanBody(c, body, async (sound) =>
        relevantFaults(record, await judgeOf(deps, scope)(sound)),
      );
      const reason = read.body?.reason ?? requireReason(readReason(c), msg('reason.planChanges'));
      const before = (await store.migrations.plan(scope.tenant, record.planHash))?.plan;
      const given = withReplaces(read.given, before?.replaces);
      const { hash, plan, text } = given;
      requireOpen(record);
      if (plan.site !== record.site) {
        const message = msg('migration.otherSite', { site: record.site, other: plan.site });
        throw invalidField('/site', 'other', message);
      }
      if (hash === record.planHash) throw ruleError('plan.same');
      if (before) requireSameTarget(before, plan);
      if (before) requireSameLoad(record, before, plan);
      const faults = relevantFaults(
        record,
        faultsAmong((await inspectPlan(deps, scope, given, key)).findings),
      );
      if (faults.length > 0) throw invalid(faults);
      const corrects =
        before && loadChanges(before, plan).length === 0 && rehearsalHolds(record, before, plan)
          ? { corrects: { planHash: record.planHash, smoke: smokeChanges(before, plan) } }
          : {};
      const { no, planVersion } = record;
      const { actor, requestId } = scope;
      const name = 'edit-plan';
      const after = await keyed(store, scope, record, { name, key, body: { hash, reason } }, async (id) => {
        // There before the run may follow it.
        await store.migrations.putPlan(scope, { hash, plan, text }, { no, reason });
        const terms = await termsAfter(store, scope, record, { plan, at: receivedAt });
        const edit = {
          planHash: hash,
          planVersion: planVersion + 1,
          terms,
          reason,
          ...condition,
          ...corrects,
        };
        const head = { id, actor, receivedAt, requestId };
        return giveMigration(deps, scope, record, envelopeOf(name, head, edit));
      });
      return respond(runView(after, urls, scope));
    },
  });
};
