import { requestKey } from '@perennial/feature-kit/http/request-key';
import { addReadRoutes, findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { meteringOf, withinContracts } from '../../contracts/entitlement/api/index.ts';
import { decide } from './actions/decide.ts';
import { editAssessment, openAssessment, submitAssessment, withdrawAssessment } from './actions/draft.ts';
import {
  assessmentBody,
  assessmentChange,
  decisionBody,
  findingShape,
  topicShape,
  withdrawBody,
} from './model.ts';
import { assessment } from './records.ts';
import {
  type Assessment,
  assessmentKinds,
  assessmentStates,
  decisionOn,
  siteFigureIds,
  totalsOf,
  verdicts,
} from './rules.ts';

const decision = z.object({
  verdict: z.enum(verdicts),
  by: z.string(),
  at: instant,
  reason: z.string().optional(),
  action: z.string().optional().describe('The improvement action'),
});

const schema = model('SiteAssessment', {
  no: z.string(),
  kind: z.enum(assessmentKinds),
  state: z.enum(assessmentStates),
  rev: z.number(),
  openedAt: instant,
  contract: z.string(),
  customer: z.string(),
  site: z.string(),
  siteName: z.string(),
  assessor: z.string(),
  from: instant,
  to: instant,
  hours: z.number(),
  currency: z.string(),
  summary: z.string().optional(),
  figures: z.record(z.enum(siteFigureIds), z.number().nullable()).describe('Null: nothing was measured'),
  topics: z.array(z.object(topicShape)),
  findings: z.array(z.object({ ...findingShape, withinDays: z.number(), decision: decision.optional() })),
  totals: z.object({ cost: z.number(), annualBenefit: z.number() }),
  hash: z.string().optional(),
  approval: z.string().optional().describe('What an engineer signs'),
  signature: z.object({ id: z.string(), name: z.string(), at: instant }).optional(),
  rejection: z.string().optional().describe('Why the last submission was rejected'),
});

const of = (one: Assessment) => ({
  ...one,
  findings: one.findings.map((finding, i) => ({ ...finding, decision: decisionOn(one.decisions, i + 1) })),
  totals: totalsOf(one.findings),
});

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const shared = {
    method: 'post',
    permission: 'assessment.write',
    tag: tagOf(assessment),
    response: schema,
  } as const;
  const find = (c: Context<AppEnv>) => findRecord(store.assessments, c.var.scope, c.req.param('no') ?? '');

  addReadRoutes(app, assessment, store.assessments, { schema, of });
  route(app, {
    ...shared,
    path: '/v1/assessments',
    summary: 'Open an assessment from a template, prefilled with the site’s figures',
    body: assessmentBody,
    keyed: true,
    statuses: { 201: 'The draft', 409: 'The contract has no consulting left' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const site = await store.registers.get(scope, 'sites', body.site);
      const { serviceRequest } = await meteringOf(deps, scope, {
        ticket: body.ticket,
        kind: 'advice',
        customers: site ? [site.customer] : [],
      });
      const opening = openAssessment(deps, scope, { ...body, serviceRequest, key: requestKey(c, body) });
      return respond(of(await withinContracts(deps, scope, now(), opening)), 201);
    },
  });
  route(app, {
    ...shared,
    path: '/v1/assessments/:no',
    record: 'assessment/:no',
    summary: 'Write a draft’s summary, ratings and findings',
    body: assessmentChange,
    handle: async (c, { readBody, respond }) =>
      respond(of(await editAssessment(deps, c.var.scope, await find(c), await readBody()))),
  });
  route(app, {
    ...shared,
    path: '/v1/assessments/:no/submit',
    summary: 'Submit a draft for an engineer’s signature, after which the customer gets it',
    handle: async (c, { respond }) => respond(of(await submitAssessment(deps, c.var.scope, await find(c)))),
  });
  route(app, {
    ...shared,
    path: '/v1/assessments/:no/withdraw',
    summary: 'Withdraw a draft, which releases what it reserved',
    body: withdrawBody,
    handle: async (c, { readBody, respond }) =>
      respond(of(await withdrawAssessment(deps, c.var.scope, await find(c), (await readBody()).reason))),
  });
  route(app, {
    ...shared,
    path: '/v1/assessments/:no/decisions',
    permission: 'assessment.decide',
    summary: 'Accept or decline a recommendation. An accepted one becomes an improvement action',
    body: decisionBody,
    handle: async (c, { readBody, respond }) =>
      respond(of(await decide(deps, c.var.scope, await find(c), await readBody()))),
  });
};
