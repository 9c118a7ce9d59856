/** The checks that may run at a site, as the customer signs them. */

import { notFound } from '@perennial/domain/errors';
import { approvalStates } from '@perennial/domain/platform/approval/rules';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { checksIn, contentOf } from '@perennial/domain/prevention/probe/check-set';
import { probeKinds, sourceOf } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { proposeCheckSet, wantedChecks } from './actions/propose.ts';
import { checkSetsOf } from './queries/of-site.ts';

const tag = 'Check sets';

const versionSchema = model('CheckSetVersion', {
  no: z.string(),
  site: z.string(),
  version: z.number(),
  hash: z.string(),
  createdAt: instant,
  approval: z.object({ no: z.string(), state: z.enum(approvalStates) }).optional(),
});

const checkSchema = z.object({
  id: z.string(),
  name: z.string(),
  everyMs: z.number().optional(),
  how: z.enum([...probeKinds, 'collector']),
  source: z.string().describe('Its URL, host and port, query or script; a collector’s paths or databases'),
  change: z
    .enum(['added', 'changed'])
    .optional()
    .describe('Compared with the last signed version before this one'),
});

const checkSetSchema = model('CheckSet', {
  ...versionSchema.shape,
  url: z.string().optional(),
  prometheus: z.string().optional(),
  checks: z.array(checkSchema),
  text: z.string().describe('What the hash is of'),
});

const siteSetsSchema = model('SiteCheckSets', {
  items: z.array(versionSchema),
  inForce: z.string().optional(),
  wanted: z.number().describe('How many checks need a signature'),
  state: z.enum(['notNeeded', 'signed', 'pending', 'outdated']),
});

export const routes: Routes = (app, deps) => {
  const { registers, checkSets } = deps.store;
  const siteOf = async (scope: Scope, id: string) => {
    const site = await registers.get(scope, 'sites', id);
    if (!site) throw notFound(msg('site.unknown', { site: id }));
    return site;
  };
  route(app, {
    method: 'get',
    path: '/v1/sites/:id/check-sets',
    permission: 'check-set.read',
    summary: 'List the versions of a site’s check set',
    tag,
    response: siteSetsSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const site = await siteOf(scope, c.req.param('id'));
      return respond(await checkSetsOf(deps.store, scope, site));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/check-sets',
    permission: 'check-set.propose',
    summary: 'Ask the customer to sign the site’s current checks',
    description: 'The version that was signed last stays in force until then.',
    tag,
    response: versionSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const site = await siteOf(scope, c.req.param('id'));
      const set = await proposeCheckSet(deps, scope, site, await wantedChecks(deps.store, scope, site));
      return respond((await checkSets.get(scope, set.no)) ?? set);
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/check-sets/:no',
    permission: 'check-set.read',
    summary: 'Get a version of a check set',
    tag,
    response: checkSetSchema,
    handle: async (c, { respond }) => {
      const [{ scope }, no] = [c.var, c.req.param('no')];
      const set = await checkSets.get(scope, no);
      if (!set) throw notFound(msg('checkSet.notFound', { no }));
      const previous = (await checkSets.versions(scope, set.site)).find(
        (one) => one.version < set.version && one.approval?.state === 'approved',
      );
      const before = new Map(
        (previous ? checksIn(contentOf(previous)) : []).map((one) => [one.id, canonicalText(one)]),
      );
      const content = contentOf(set);
      const checks = checksIn(content).map((check): z.output<typeof checkSchema> => {
        const { probe, id } = check;
        const change = before.has(id) ? 'changed' : 'added';
        return {
          ...check,
          how: probe.how,
          source:
            probe.how === 'promql' && content.prometheusAuth
              ? sourceOf({ url: probe.query, ...content.prometheusAuth })
              : sourceOf(probe),
          ...(previous && before.get(id) !== canonicalText(check) && { change }),
        };
      });
      return respond({ ...set, ...content, checks });
    },
  });
};
