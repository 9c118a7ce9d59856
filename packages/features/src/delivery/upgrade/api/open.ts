import { serviceRequestNo } from '@perennial/domain/contracts/entitlement/schema';
import { openUpgrade } from '@perennial/domain/delivery/upgrade/run/open';
import { DomainError } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { planBody } from '@perennial/feature-kit/http/plan-body';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { knownHours } from '@perennial/store/contracts/contract/known-hours';
import { upgradeWorkflowId } from '@perennial/temporal/ids';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { meteringOf, withinContracts } from '../../../contracts/entitlement/api/index.ts';
import { authorOf } from '../../migration/api/index.ts';
import { tag } from './find.ts';
import { faultsAmong, inspectPlan, readPlanBody } from './inspect.ts';
import { openedUpgradeSchema } from './responses.ts';
import { linksOf } from './view.ts';

const body = planBody.extend({
  ticket: serviceRequestNo,
  change: z
    .string()
    .regex(/^C-\d{1,12}$/, rule('change.numberFormat'))
    .optional(),
});

export const openRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/upgrades',
    permission: 'upgrade.plan',
    summary: 'Open an upgrade',
    description:
      'The plan (JSON, or YAML as the body) is checked against the master data. The upgrade then waits for `start`.',
    tag,
    body,
    keyed: true,
    statuses: {
      201: 'The number, the plan’s hash and any warnings',
      409: 'The contract’s entitlement is used up',
      422: 'All errors in the plan, each with a remedy',
    },
    response: openedUpgradeSchema,
    handle: async (c, { respond }) => {
      const { scope, receivedAt } = c.var;
      const author = await authorOf(store, scope);
      const key = idempotencyKey(c);
      const { given, body: json } = await readPlanBody(c, body, deps, scope);
      const { hash, plan, text } = given;
      const change = json?.change;
      const known = key === undefined ? undefined : await store.tickets.findRequest(scope, `upgrade:${key}`);
      const of = { author: author.id, ...(change === undefined ? {} : { change }) };
      const { findings, sites, customer } = await inspectPlan(deps, scope, given, of);
      const faults = faultsAmong(findings);
      // What was opened under this key stays opened, whatever the registers say by now.
      if (faults.length > 0 && !known) throw invalid(faults);
      const ticket = json?.ticket;
      const customers = sites.map((site) => site.customer);
      // A repeated request is answered even if the ticket has been closed since.
      const metering = known ? {} : await meteringOf(deps, scope, { ticket, kind: 'upgrade', customers });
      const { tenant, requestId } = scope;
      const no = known?.no ?? (await store.upgrades.nextNumber(tenant));
      const entry = change ?? (await store.changes.nextNumber(tenant));
      const named =
        customer === undefined ? undefined : await store.registers.get(scope, 'customers', customer);
      const opening = openUpgrade(
        {
          tenant,
          no,
          plan,
          planHash: hash,
          author,
          requestId,
          workflowId: upgradeWorkflowId(tenant, no),
          hours: await knownHours(store, scope, customer, receivedAt),
          ...(customer === undefined ? {} : { customer }),
          ...(named && { customerName: named.name }),
          change: entry,
          ...metering,
        },
        receivedAt,
      );
      const opened = await withinContracts(
        deps,
        scope,
        receivedAt,
        store.upgrades.open(scope, {
          ...opening,
          customers,
          sites: sites.map(({ id }) => id),
          plan: { hash, plan, text },
          ...(change === undefined ? { entry: { no: entry, sites: sites.map(({ id }) => id) } } : {}),
          ...(key === undefined
            ? {}
            : { request: { key, bodyHash: `${hash} ${change ?? ''}${ticket ?? ''}` } }),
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
