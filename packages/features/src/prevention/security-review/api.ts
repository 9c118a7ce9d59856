/** Security policies, reviews and incidents of sites. */

import { invalidField } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { readPolicy, savePolicy, siteOf } from '@perennial/feature-kit/http/sites';
import { addReadRoutes, findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { instant, model, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { withinContracts } from '../../contracts/entitlement/api/index.ts';
import { outcomes } from '../drill/rules.ts';
import { attempt } from '../protection/actions/ticket.ts';
import { trackSignature, withDecisions } from './actions/decide.ts';
import { reportIncident } from './actions/incident.ts';
import { openReview, reviewDueAt } from './actions/open.ts';
import { securitySettingsAt } from './actions/settings.ts';
import { decisions, decisionsBody, incidentBody, securityShape } from './model.ts';
import { reviewStates, type SecurityPolicy, type SecurityReview, securityReview as type } from './records.ts';

const policyBody = closed({ ...securityShape, reason: reasonText.optional() });

const policySchema = model('SiteSecurityPolicy', {
  site: z.string(),
  policy: z.object(securityShape).optional(),
  reviewDueAt: instant.optional(),
});

const summarySchema = model('SecurityReviewSummary', {
  no: z.string(),
  site: z.string(),
  customer: z.string(),
  state: z.enum(reviewStates),
  failed: z.number().describe('Checks with findings'),
  inconclusive: z.number(),
  openedAt: instant,
  signedAt: instant.optional(),
});

const reviewSchema = model('SecurityReview', {
  ...summarySchema.shape,
  checks: z.array(
    z.object({
      id: z.string(),
      name: z.string().optional(),
      outcome: z.enum(outcomes),
      findings: z.array(z.object({ subject: z.string(), detail: z.string() })),
      truncated: z.boolean().optional(),
      unknown: z.string().optional().describe('What could not be checked'),
    }),
  ),
  accounts: z.array(
    z.object({
      name: z.string(),
      detail: z.string(),
      flags: z.array(z.string()),
      decision: z.enum(decisions).optional(),
    }),
  ),
  approval: z.string().optional(),
  findingsTicket: z.string().optional(),
  revocationTicket: z.string().optional(),
});

const incidentSchema = model('SecurityIncident', {
  ticket: z.string(),
  clocks: z.array(z.string()).describe('Empty if the contract has no regulatory clock for this level'),
});

const viewOf = (review: SecurityReview) => {
  const count = (wanted: string): number => review.checks.filter(({ outcome }) => outcome === wanted).length;
  return { ...review, failed: count('failed'), inconclusive: count('inconclusive') };
};

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const { securityPolicies, securityReviews } = store;
  const tag = type.labels.en.plural;
  const showPolicy = async (
    scope: Scope,
    site: string,
    policy: SecurityPolicy | undefined,
  ): Promise<ViewOf<typeof policySchema>> => {
    const [last] = (await securityReviews.list(scope, { site, limit: 1 })).items;
    return {
      site,
      policy: policy?.settings,
      reviewDueAt: policy && reviewDueAt(policy, last),
    };
  };

  addReadRoutes(
    app,
    type,
    securityReviews,
    { schema: summarySchema, of: viewOf },
    { schema: reviewSchema, of: viewOf },
  );

  route(app, {
    method: 'get',
    path: '/v1/sites/:id/security-policy',
    record: 'security-policy/:id',
    permission: 'site-security.read',
    summary: 'Get a site’s security policy',
    tag,
    response: policySchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id } = await siteOf(store, scope, c.req.param('id'));
      return respond(await showPolicy(scope, id, await securityPolicies.get(scope, id)));
    },
  });

  route(app, {
    method: 'put',
    path: '/v1/sites/:id/security-policy',
    record: 'security-policy/:id',
    permission: 'site-security.write',
    summary: 'Set a site’s security policy',
    description: '`{}` takes the defaults for PostgreSQL. A change needs a `reason`.',
    tag,
    body: policyBody,
    response: policySchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, customer } = await siteOf(store, scope, c.req.param('id'));
      const { reason, ...settings } = await readPolicy(c, policyBody);
      return respond(
        await showPolicy(
          scope,
          id,
          await savePolicy(securityPolicies, scope, { id, customer, settings, openedAt: now() }, reason),
        ),
      );
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/sites/:id/security-reviews',
    permission: 'site-security.write',
    summary: 'Start a security review',
    description:
      'It replaces a review with undecided accounts. One that is running or awaits its signature is returned instead.',
    tag,
    response: reviewSchema,
    statuses: { 201: 'The review' },
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, customer } = await siteOf(store, scope, c.req.param('id'));
      const settings = await securitySettingsAt(store, scope, id);
      if (!settings) throw invalidField('', 'noPolicy', msg('review.noPolicy', { site: id }));
      if (!settings.engine) throw invalidField('', 'noEngine', msg('siteTest.noEngine', { site: id }));
      const review = await withinContracts(deps, scope, now(), openReview(deps, scope, { id, customer }));
      return respond(viewOf(review), 201);
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/security-reviews/:no/decisions',
    permission: 'site-security.decide',
    summary: 'Confirm or revoke accounts',
    description: 'When every account has a decision, the customer’s owner is asked to sign them.',
    tag,
    body: decisionsBody,
    response: reviewSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const found = await findRecord(securityReviews, scope, c.req.param('no'));
      const body = await readBody();
      const review =
        (await securityReviews.update(scope, found.no, (old) => withDecisions(old, body.decisions))) ?? found;
      await attempt(deps, 'request the signature of the security review', { no: found.no }, () =>
        trackSignature(deps, review),
      );
      return respond(viewOf(await findRecord(securityReviews, scope, found.no)));
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/sites/:id/security-incidents',
    permission: 'site-security.incident',
    summary: 'Report a security incident at a site',
    description:
      'Opens a ticket and starts the contract’s regulatory clocks. The same report again returns the same ticket.',
    tag,
    body: incidentBody,
    response: incidentSchema,
    statuses: { 201: 'The ticket and its clocks' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const site = await siteOf(store, scope, c.req.param('id'));
      return respond(await reportIncident(deps, scope, site, await readBody()), 201);
    },
  });
};
