import { serviceRequestNo } from '@perennial/domain/contracts/entitlement/schema';
import { defaultPlanName } from '@perennial/domain/delivery/migration/plan/rules';
import { openRun } from '@perennial/domain/delivery/migration/run/open';
import { runTermsOf } from '@perennial/domain/delivery/migration/run/terms/of-plan';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { migrationReportMessages } from '@perennial/messages/delivery/migration-report';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { localeOf } from '@perennial/service-kit/language';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { knownHours } from '@perennial/store/contracts/contract/known-hours';
import { migrationWorkflowId } from '@perennial/temporal/ids';
import type { Routes } from '../../../api-deps.ts';
import { meteringOf, withinContracts } from '../../../contracts/entitlement/api/index.ts';
import { authorOf, tag } from './find.ts';
import { faultsAmong, inspectPlan, judgeOf } from './inspect.ts';
import { openRunFindings } from './open-runs.ts';
import { planBody, readPlanBody } from './plan-body.ts';
import { openedMigrationSchema } from './responses/run.ts';
import { linksOf } from './view.ts';

const body = planBody.extend({ ticket: serviceRequestNo });

export const openRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/migrations',
    permission: 'migration.plan',
    summary: 'Open a migration',
    description:
      'The plan (JSON, or YAML as the body) is checked against both databases. The migration then waits for `start`.',
    tag,
    body,
    keyed: true,
    statuses: {
      201: 'The number, the plan’s hash and any warnings',
      409: 'The contract’s entitlement is used up',
      422: 'All errors in the plan, each with a remedy',
    },
    response: openedMigrationSchema,
    handle: async (c, { respond }) => {
      const { scope, receivedAt } = c.var;
      const author = await authorOf(store, scope);
      const key = idempotencyKey(c);
      const { given, body: json } = await readPlanBody(c, body, judgeOf(deps, scope));
      const { hash, plan, text } = given;
      if (plan.replaces !== undefined) throw invalidField('/replaces', 'other', msg('reload.setByReload'));
      const { customer, findings: checked } = await inspectPlan(deps, scope, given, key);
      // Read after the inspection, during which an earlier attempt of this request may have opened its run.
      const known =
        key === undefined ? undefined : await store.tickets.findRequest(scope, `migration:${key}`);
      const findings = [...(await openRunFindings(store, scope, plan, known?.no)), ...checked];
      const faults = faultsAmong(findings);
      // What was opened under this key stays opened, whatever the databases hold by now.
      if (customer === undefined || (faults.length > 0 && !known)) throw invalid(faults);
      const ticket = json?.ticket;
      // A repeated request is answered even if the ticket has been closed since.
      const metering = known
        ? {}
        : await meteringOf(deps, scope, { ticket, kind: 'migration', customers: [customer] });
      const { tenant, requestId } = scope;
      const no = known?.no ?? (await store.migrations.nextNumber(tenant));
      const site =
        plan.name === defaultPlanName ? await store.registers.get(scope, 'sites', plan.site) : undefined;
      const opening = openRun(
        {
          tenant,
          customer,
          no,
          plan,
          planHash: hash,
          author,
          title: site && migrationReportMessages(localeOf(c))('unnamed', { site: site.name }),
          workflowId: migrationWorkflowId(tenant, no),
          requestId,
          ...metering,
          terms: runTermsOf(plan, await knownHours(store, scope, customer, receivedAt, plan.site)),
        },
        receivedAt,
      );
      const opened = await withinContracts(
        deps,
        scope,
        receivedAt,
        store.migrations.open(scope, {
          ...opening,
          plan: { hash, plan, text },
          ...(key === undefined ? {} : { request: { key, bodyHash: ticket ? `${hash} ${ticket}` : hash } }),
        }),
      );
      if (opened.kind === 'conflict')
        throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
      const { record } = opened;
      return respond(
        { no: record.no, planHash: record.planHash, findings, links: linksOf(record, urls) },
        201,
      );
    },
  });
};
