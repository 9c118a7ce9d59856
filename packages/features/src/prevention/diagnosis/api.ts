/** Self-diagnosis. */

import { registerId } from '@perennial/domain/customers/register/id';
import { severityNames } from '@perennial/domain/desk/chat/rules';
import { DomainError, notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import {
  type Diagnosis,
  diagnosisLimits,
  type RunResult,
  symptoms,
} from '@perennial/domain/prevention/diagnosis/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { localeOf } from '@perennial/service-kit/language';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../api-deps.ts';
import { placeOf } from '../../desk/ticket/actions/gather-context.ts';
import { findTicket } from '../../desk/ticket/api/index.ts';
import { collectForDiagnosis } from '../collector/actions/start.ts';
import { collectedFindings } from './api/collected.ts';
import { monitorFindings } from './api/monitors.ts';
import { report } from './api/report.ts';
import { articlesFor, diagnosisSchema, diagnosisView } from './api/view.ts';

const startBody = closed({
  site: registerId,
  module: registerId,
  symptom: z.enum(symptoms),
  note: text(500).optional(),
});
const reportBody = closed({ severity: z.enum(severityNames), text: text(4000).optional() });

const waitMs = 3_000;
/** Starting a run's workflow is repeatable only while Temporal remembers it. */
const forgottenMs = 3_600_000;

const resultOf = async (
  { runDiagnosis, now, logger }: IntakeDeps,
  { tenant, site, module }: Diagnosis,
  run: NonNullable<Diagnosis['run']>,
): Promise<RunResult | undefined> => {
  if (!runDiagnosis || now() - run.at > forgottenMs)
    return { findings: [], failed: 'No result was received' };
  try {
    return await runDiagnosis({ tenant, id: run.id, site, module }, waitMs);
  } catch (err) {
    if (!(err instanceof DomainError)) throw err;
    // The customer can still open a ticket, which needs no Temporal.
    logger.warn({ err, run: run.id }, 'failed to run the checks of a diagnosis');
    return { findings: [], failed: err.message };
  }
};

/** Waits a moment for the checks, and stores their result with what the collectors and monitors say. */
const checked = async (deps: IntakeDeps, scope: Scope, diagnosis: Diagnosis): Promise<Diagnosis> => {
  if (diagnosis.result) return diagnosis;
  const result = diagnosis.run ? await resultOf(deps, diagnosis, diagnosis.run) : { findings: [] };
  const collected = result && (await collectedFindings(deps, diagnosis));
  if (!result || !collected) return diagnosis;
  const findings = [...collected, ...(await monitorFindings(deps, diagnosis)), ...result.findings];
  return deps.store.diagnoses.complete(scope, diagnosis, { result: { ...result, findings } });
};

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  const shared = { permission: 'self-service.use', tag: 'Self-diagnosis' } as const;
  const find = async (scope: Scope, id: string): Promise<Diagnosis> => {
    const found = await store.diagnoses.get(scope, id);
    if (!found) throw notFound(msg('record.notFound', { id }));
    return found;
  };
  const show = async (scope: Scope, diagnosis: Diagnosis) =>
    diagnosisView(store, scope, diagnosis, await articlesFor(store, scope, diagnosis));
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/diagnoses',
    summary: 'Run a module’s automated checks at one of the caller’s sites',
    description: `Waits up to ${waitMs / 1_000} s for the result. A run of the last ${diagnosisLimits.shareMs / 60_000} minutes is reused.`,
    keyed: true,
    body: startBody,
    response: diagnosisSchema,
    statuses: { 201: 'The diagnosis' },
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt: at } = c.var;
      const { tenant, actor } = scope;
      const body = await readBody();
      const { site, module } = await placeOf(store, scope, body);
      const id = `D${bodyHash([actor.id, idempotencyKey(c) ?? crypto.randomUUID(), body]).slice(0, 24)}`;
      const collectorRun = await collectForDiagnosis(deps, scope, site);
      const draft = {
        ...body,
        tenant,
        customer: site.customer,
        id,
        by: actor.id,
        at,
        ...(collectorRun && { collectorRun }),
      };
      const diagnosis = await store.diagnoses.start(scope, draft, module.checks.length > 0);
      return respond(await show(scope, await checked(deps, scope, diagnosis)), 201);
    },
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/diagnoses',
    summary: 'List the caller’s ten newest diagnoses, with the status of their tickets',
    response: list(diagnosisSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const own = await store.diagnoses.own(scope);
      return respond({ items: await Promise.all(own.map((one) => diagnosisView(store, scope, one))) });
    },
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/diagnoses/:id',
    summary: 'Get a diagnosis, waiting a moment if its checks are running',
    response: diagnosisSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(await show(scope, await checked(deps, scope, await find(scope, c.req.param('id')))));
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/diagnoses/:id/ticket',
    summary: 'Open a ticket with the result of a diagnosis',
    description: 'A diagnosis opens one ticket, however often this is called.',
    body: reportBody,
    response: diagnosisSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt: at } = c.var;
      const found = await find(scope, c.req.param('id'));
      const request = { ...(await readBody()), locale: localeOf(c), at };
      return respond(await show(scope, await report(deps, scope, found, request)));
    },
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/tickets/:no/diagnoses',
    permission: 'ticket.read',
    summary: 'List the self-diagnosis that opened a ticket. Staff also get its evidence',
    response: list(diagnosisSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { inbound } = (await findTicket(store, scope, c.req.param('no'))).record;
      const found = inbound && (await store.diagnoses.ofInbound(scope, inbound));
      return respond({
        items: found ? [await diagnosisView(store, scope, await checked(deps, scope, found))] : [],
      });
    },
  });
};
