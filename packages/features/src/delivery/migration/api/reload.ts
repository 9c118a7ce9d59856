import { reloadRefusal } from '@perennial/definitions/delivery/migration/contract';
import { withExistingRows, withReplaces } from '@perennial/domain/delivery/migration/plan/with-replaces';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import { openRun } from '@perennial/domain/delivery/migration/run/open';
import { isOver, type MigrationRecord, usesAllowance } from '@perennial/domain/delivery/migration/run/rules';
import { invalidField, refusedBy } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Person } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { reloadMessages } from '@perennial/messages/delivery/reload';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { localeOf } from '@perennial/service-kit/language';
import { invalid } from '@perennial/service-kit/problem';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { migrationWorkflowId } from '@perennial/temporal/ids';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { withinContracts } from '../../../contracts/entitlement/api/index.ts';
import { envelopeOf } from './command.ts';
import { requireSameTarget } from './correction.ts';
import { authorOf, findRun, ruleError, tag } from './find.ts';
import { giveMigration, saysOver } from './give.ts';
import { faultsAmong, inspectPlan, judgeOf } from './inspect.ts';
import { keyed } from './keyed.ts';
import { type GivenPlan, planBody, readPlanBody } from './plan-body.ts';
import { migrationSchema } from './responses/run.ts';
import { termsAfter } from './terms.ts';
import { runView } from './view.ts';

const body = planBody.partial().extend({ reason: reasonText.optional() });

type Reload = {
  scope: Scope;
  receivedAt: number;
  key: string | undefined;
  record: MigrationRecord;
  given: GivenPlan;
  author: Person;
  reason: string;
};

const headOf = ({ scope: { actor, requestId }, receivedAt }: Reload, id: string) => ({
  id,
  actor,
  receivedAt,
  requestId,
});

/** Returns the plan to run: a reload keeps what other runs have added to its tables since. */
const validPlan = async (deps: IntakeDeps, reload: Reload): Promise<GivenPlan> => {
  const { scope, given, key } = reload;
  const { findings } = await inspectPlan(deps, scope, given, key);
  const shared = findings.flatMap(({ messageCode, messageParams }) =>
    messageCode === 'load.otherRows' ? `${messageParams?.table}` : [],
  );
  // `createTarget` would drop those tables.
  const keeping = given.plan.createTarget ? given : withExistingRows(given, shared);
  if (keeping !== given)
    return validPlan(deps, { ...reload, given: keeping, key: key && `${key} ${keeping.hash}` });
  const faults = faultsAmong(findings);
  if (faults.length > 0) throw invalid(faults);
  return given;
};

const rehearseAgain = async (deps: IntakeDeps, reload: Reload): Promise<MigrationRecord> => {
  const { scope, record, key, reason } = reload;
  const { hash, plan, text } = await validPlan(deps, reload);
  return keyed(deps.store, scope, record, { name: 'reload', key, body: { hash, reason } }, async (id) => {
    await deps.store.migrations.putPlan(scope, { hash, plan, text }, { no: record.no, reason });
    const terms = await termsAfter(deps.store, scope, record, { plan, at: reload.receivedAt });
    const restart = { planHash: hash, terms };
    return giveMigration(deps, scope, record, envelopeOf('reload', headOf(reload, id), { reason, restart }));
  });
};

/** The run may end by itself meanwhile, so what counts is its state afterwards. */
const endEarlier = async (deps: IntakeDeps, reload: Reload): Promise<MigrationRecord> => {
  const { scope, record, reason } = reload;
  if (isOver(record) || record.abort) return record;
  try {
    return await giveMigration(
      deps,
      scope,
      record,
      envelopeOf('reload', headOf(reload, 'reload:end'), { reason }),
    );
  } catch (error) {
    const now = await findRun(deps.store, scope, record.no);
    if (saysOver(error) && isOver(now) && !reloadRefusal(now, scope.actor)) return now;
    throw error;
  }
};

const openSuccessor = async (deps: IntakeDeps, reload: Reload): Promise<MigrationRecord> => {
  const { scope, receivedAt, author } = reload;
  const { hash, plan, text } = await validPlan(deps, reload);
  const earlier = await endEarlier(deps, reload);
  const { tenant, customer, title, metered, serviceRequest } = earlier;
  const no = await deps.store.migrations.nextNumber(tenant);
  const opening = openRun(
    {
      tenant,
      customer,
      no,
      title,
      plan,
      planHash: hash,
      replaces: earlier.no,
      author,
      workflowId: migrationWorkflowId(tenant, no),
      requestId: scope.requestId,
      ...(metered && !usesAllowance(earlier) && { metered }),
      ...(serviceRequest && { serviceRequest }),
      terms: await termsAfter(deps.store, scope, earlier, { plan, at: receivedAt }),
    },
    receivedAt,
  );
  // One key for each reloaded run, so that simultaneous requests open one successor.
  const request = { key: `reload of ${earlier.no}`, bodyHash: hash };
  const opened = await withinContracts(
    deps,
    scope,
    receivedAt,
    deps.store.migrations.open(scope, { ...opening, plan: { hash, plan, text }, request }),
  );
  if (opened.kind === 'conflict') throw ruleError('plan.editedMeanwhile');
  return opened.record;
};

/** Each step can be repeated, so a request that failed halfway is completed by the next. */
const replaceLoad = async (deps: IntakeDeps, reload: Reload): Promise<MigrationRecord> => {
  const { scope, record, given } = reload;
  const next = (await deps.store.migrations.successorOf(record)) ?? (await openSuccessor(deps, reload));
  const stored = await deps.store.migrations.plan(scope.tenant, next.planHash);
  const { hash } = withExistingRows(given, stored?.plan.existingRows ?? []);
  if (isOver(next) || hasBegunLoad(next) || next.planHash !== hash)
    throw refusedBy(
      'migration.refused',
      'state.replaced',
      msg('reload.replaced', { no: record.no, by: next.no }),
    );
  if (next.state !== 'ready') return next;
  return giveMigration(deps, scope, next, envelopeOf('start', headOf(reload, 'reload:start'), {}));
};

export const reloadRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/reload',
    permission: 'migration.plan',
    summary: 'Rehearse a migration again, or replace its load',
    description:
      'Reads the source again, under the given plan or the current one. Before the load, the migration starts over and its approvals become void. Afterwards, a new migration is started, which replaces the loaded rows once it is approved. Under `notInService`, the first load approval covers it.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'The migration that continues: this one, or the new one',
      409: 'The migration is in service, or was already reloaded',
    },
    response: migrationSchema,
    handle: async (c, { respond }) => {
      const { scope, receivedAt } = c.var;
      const record = await findRun(store, scope, c.req.param('no'));
      const author = await authorOf(store, scope);
      const refusal = reloadRefusal(record, scope.actor);
      if (refusal) throw ruleError(refusal);
      const before = await store.migrations.plan(scope.tenant, record.planHash);
      if (!before) throw new Error(`The plan of ${record.no} was not found`);
      const replaces = hasBegunLoad(record) ? record.no : before.plan.replaces;
      const read = await readPlanBody(
        c,
        body.extend({ plan: planBody.shape.plan.default(before.text) }),
        (valid) => judgeOf(deps, scope)({ ...valid, ...(replaces && { replaces }) }),
      );
      const given = withReplaces(read.given, replaces);
      if (given.plan.site !== record.site)
        throw invalidField(
          '/site',
          'other',
          msg('migration.otherSite', { site: record.site, other: given.plan.site }),
        );
      requireSameTarget(before.plan, given.plan);
      const reason = read.body?.reason ?? readReason(c) ?? reloadMessages(localeOf(c))('reload');
      const reload = { scope, receivedAt, key: idempotencyKey(c), record, given, author, reason };
      const act = hasBegunLoad(record) || isOver(record) ? replaceLoad : rehearseAgain;
      return respond(runView(await act(deps, reload), urls, scope));
    },
  });
};
