import { registerId } from '@perennial/domain/customers/register/id';
import { DomainError, invalid, invalidField } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { addReadRoutes, findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { needReason, readReason, reasonQuery } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { noteTrial, passTrial, saveMapping, trialSite } from '../actions/save-mapping.ts';
import { metricMapping } from '../records.ts';
import { mappingSchema as fileSchema, readMapping } from '../rules/mapping.ts';
import { biDeps } from './deps.ts';
import { mappingSchema, versionSchema } from './responses.ts';

const site = registerId
  .optional()
  .describe('Where to try it. Default: a site that the worker reaches directly');
const saveQuery = closed({
  ...reasonQuery,
  site,
  dryRun: z.stringbool().optional().describe('Try it, and store nothing'),
  encoding: z.string().max(40).optional().describe('Of the file, if it is not recognised'),
});
const tryBody = closed({ site });
const versions = z.object({ items: z.array(versionSchema) });

const faultsIn = (value: unknown) => {
  const read = readMapping(value);
  return 'faults' in read ? read.faults : [];
};

export const mappingRoutes: Routes = (app, given) => {
  const deps = biDeps(given);
  const { store, now } = deps;
  const { metricMappings } = store;
  const shared = {
    permission: 'metric-mapping.write',
    tag: tagOf(metricMapping),
    response: mappingSchema,
  } as const;

  addReadRoutes(app, metricMapping, metricMappings, { schema: mappingSchema, of: (mapping) => mapping });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/metric-mappings/:id/versions',
    permission: 'metric-mapping.read',
    summary: 'List a mapping’s versions, the newest first',
    response: versions,
    handle: async (c, { respond }) => {
      const current = await findRecord(metricMappings, c.var.scope, c.req.param('id'));
      const { items } = await store.metricMappingVersions.list(c.var.scope, { mapping: current.id });
      const older = items
        .filter(({ version }) => version < current.version)
        .map((one) => ({ ...one, savedAt: one.openedAt }));
      return respond({ items: [current, ...older.sort((a, b) => b.version - a.version)] });
    },
  });
  route(app, {
    ...shared,
    method: 'put',
    path: '/v1/metric-mappings/:id',
    record: 'metric-mapping/:id',
    summary: 'Try a mapping at a site, and save it as the next version',
    description: 'The body is the file, in YAML or JSON. Each error names its line.',
    body: fileSchema,
    query: saveQuery,
    reason: 'if changed',
    statuses: {
      200: 'The mapping and its trial',
      422: 'The file is invalid, or a query failed',
      503: 'The site’s database is unreachable',
    },
    handle: async (c, { readQuery, respond }) => {
      const id = c.req.param('id');
      if (!registerId.safeParse(id).success) throw invalidField('/id', 'invalid_format', msg('input.id'));
      const { encoding, ...options } = readQuery();
      const { value, lineOf } = await readFileBody(c, { encoding, check: faultsIn });
      const read = readMapping(value);
      if ('faults' in read) throw invalid(withLines(read.faults, lineOf));
      const saving = saveMapping(
        deps,
        c.var.scope,
        { id, file: read.file },
        { ...options, reason: readReason(c) },
      );
      const saved = await saving.catch((error: unknown) => {
        const faults = error instanceof DomainError ? error.details.errors : undefined;
        throw faults?.[0]?.code === 'trial' ? invalid(withLines(faults, lineOf)) : error;
      });
      return respond(saved);
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/metric-mappings/:id/try',
    summary: 'Try a saved mapping at a site, such as one whose check set has been signed',
    body: tryBody,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const mapping = await findRecord(metricMappings, scope, c.req.param('id'));
      const at = await trialSite(store, scope, mapping, (await readBody()).site);
      if (!at) throw invalidField('/site', 'missing', msg('bi.noTrialSite', { id: mapping.id }));
      const trial = await passTrial(deps, scope, mapping.file, at);
      return respond((await noteTrial(store, scope, mapping, trial)) ?? mapping);
    },
  });
  route(app, {
    ...shared,
    method: 'delete',
    path: '/v1/metric-mappings/:id',
    record: 'metric-mapping/:id',
    summary: 'Retire a mapping. Its versions are kept',
    reason: 'always',
    handle: async (c, { respond }) => {
      const found = await findRecord(metricMappings, c.var.scope, c.req.param('id'));
      const reason = needReason(
        c,
        msg('reason.recordExists', { register: metricMapping.path, id: found.id }),
      );
      const retired = await metricMappings.update(c.var.scope, found.id, (old) =>
        old.retiredAt === undefined
          ? { record: { ...old, retiredAt: now() }, action: 'retired', reason }
          : undefined,
      );
      return respond(retired ?? found);
    },
  });
};
