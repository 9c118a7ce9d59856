/** Manual steps. A customer's people reach those of their own site, even if they may not read its upgrade. */

import { reportBody, resultFile } from '@perennial/domain/delivery/upgrade/manual/schema';
import { isUpgradeOver } from '@perennial/domain/delivery/upgrade/run/rules';
import { siteRefusals } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import { taskNumbered } from '@perennial/domain/delivery/upgrade/site/rules';
import { DomainError, notFound, refusedBy } from '@perennial/domain/errors';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import type { Person } from '@perennial/domain/platform/signature/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { keyed } from '../../migration/api/index.ts';
import { evaluateReport, ownFiles, rowsOf } from '../tasks/evaluate.ts';
import { allowedResults, tasksView } from '../tasks/view.ts';
import { findSite, findUpgrade, tag, upgradeDeps } from './find.ts';
import { resultPreviewSchema, siteTasksSchema } from './task-responses.ts';

const reporterOf = async (store: Store, scope: Scope): Promise<Person> => {
  const person =
    scope.actor.kind !== 'key' && (await store.registers.get(vendorOf(scope), 'people', scope.actor.id));
  if (!person) throw new DomainError('auth.forbidden', siteRefusals['person.needed']);
  // The vendor issues the keys, so it could otherwise report in a customer's name.
  if (scope.customer !== undefined) personalKeyOf(scope);
  return { id: person.id, name: person.name };
};

export const taskRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/sites/:site/tasks',
    permission: 'upgrade.read',
    summary: 'Get the manual step that a site is waiting for, and all reports',
    tag,
    response: siteTasksSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(
        await tasksView(store, scope, await findSite(store, scope, c.req.param('no'), c.req.param('site'))),
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/upgrades/:no/sites/:site/tasks/:number/submit',
    permission: 'upgrade.report',
    summary: 'Report the result of a manual step, or correct one',
    description: 'Needs a person with the step’s role. Upload files as attachments first.',
    tag,
    body: reportBody,
    keyed: true,
    statuses: { 200: 'The site’s next step', 409: 'The step was already reported, or is no longer needed' },
    response: siteTasksSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const { actor, requestId } = scope;
      const { no, site, number } = c.req.param();
      const record = await findSite(store, scope, no, site);
      const by = await reporterOf(store, scope);
      const body = await readBody();
      const request = { name: `report-${number}`, key: idempotencyKey(c), body };
      await keyed(store, scope, { no: `${no}/${site}` }, request, async (id) => {
        const earlier = await store.siteUpgrades.evidence(record);
        if (earlier.some((one) => one.task?.commandId === id)) return;
        const task = taskNumbered(record, Number(number));
        if (!task) throw refusedBy('upgrade.refused', 'task.closed', siteRefusals['task.closed']);
        if (!allowedResults(scope, task).includes(body.result))
          throw new DomainError('auth.forbidden', siteRefusals['task.role']);
        const { report, details } = await evaluateReport({ store, scope, record, task, earlier, body, by });
        if (details) await store.siteUpgrades.stageDetails(record, id, details);
        await upgradeDeps(deps).commandSite(
          { record, isFree: isUpgradeOver(await findUpgrade(store, vendorOf(scope), no)) },
          { id, name: 'report', actor, receivedAt, requestId, target: identityOf(record), body: report },
        );
      });
      return respond(await tasksView(store, scope, await findSite(store, scope, no, site)));
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/sites/:site/result-preview',
    permission: 'upgrade.report',
    summary: 'Show how an uploaded result is read, before it is reported',
    tag,
    query: resultFile,
    response: resultPreviewSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      await findSite(store, scope, c.req.param('no'), c.req.param('site'));
      const file = readQuery();
      await ownFiles({ store, scope }, '/sha256', [file.sha256]);
      return respond(await rowsOf({ store, scope }, file));
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/sites/:site/attachments/:sha256',
    permission: 'attachment.read',
    summary: 'Download a file of a manual step’s report',
    tag,
    response: '*/*',
    handle: async (c) => {
      const { scope } = c.var;
      const { no, site, sha256 } = c.req.param();
      const evidence = await store.siteUpgrades.evidence(await findSite(store, scope, no, site));
      const named = evidence
        .flatMap(({ results }) => results.flatMap(({ reported }) => reported?.files ?? []))
        .find((one) => one.sha256 === sha256);
      const file = named && (await store.attachments.get(scope, sha256));
      if (!file) throw notFound(msg('attachment.notFound'));
      return sendDownload(c, file.bytes, file.meta.type, named.name);
    },
  });
};
