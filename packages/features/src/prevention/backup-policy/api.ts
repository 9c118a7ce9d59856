/** Backup policies, and the evidence that sites send. */

import { randomBytes } from 'node:crypto';
import type { Site } from '@perennial/domain/customers/register/schema';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { readFileText } from '@perennial/feature-kit/http/read-file';
import { readPolicy, savePolicy, siteOf, sitesOf } from '@perennial/feature-kit/http/sites';
import { msg } from '@perennial/messages/message';
import { parseJson } from '@perennial/service-kit/body';
import { limitRefused } from '@perennial/service-kit/rate-limit';
import { instant, model, page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { sha256 } from '@perennial/store/core/hash';
import type { Context } from 'hono';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../api-deps.ts';
import { productOfSite } from '../product/queries/of-site.ts';
import { systemScope } from '../protection/actions/ticket.ts';
import { trackBackups } from './actions/track.ts';
import { pgBackRestInfo, plainReport, policyShape } from './model.ts';
import type { BackupPolicy } from './records.ts';
import { missingSettings } from './rules/drill-settings.ts';
import { addEvidence, fromPgBackRest, fromPlain, withExitCode } from './rules/evidence.ts';
import { backupProblems, backupStatus, drillDueAt } from './rules/status.ts';

const tag = 'Backups and drills';

const policyBody = closed({ ...policyShape, reason: reasonText.optional() });

const reportQuery = z.strictObject({
  exitCode: z.coerce
    .number()
    .int()
    .min(0)
    .max(255)
    .optional()
    .describe('Of the backup job. Any but 0 records a failed backup'),
});

const reportUrl = z.string().describe('The secret URL for the backup job. Shown only once');

const noPolicy = (site: string) => invalidField('', 'noPolicy', msg('recovery.noPolicy', { site }));

const summary = {
  site: z.string(),
  siteName: z.string(),
  state: z.enum([...backupProblems, 'ok', 'noPolicy']),
  problems: z.array(z.enum(backupProblems)),
  staleRepositories: z.array(z.number()).optional().describe("By pgBackRest's numbers"),
  lastGoodAt: instant.optional(),
  dueAt: instant.optional().describe('When the next good backup must have finished'),
  ticket: z.string().optional(),
  drillPassedAt: instant.optional(),
  drillManual: z.boolean().optional().describe('Whether that drill was a manual one'),
  drillDueAt: instant.optional(),
};

const summarySchema = model('SiteBackupSummary', summary);

const detailSchema = model('SiteBackups', {
  ...summary,
  policy: z.object(policyShape).optional(),
  reportUrl: reportUrl.optional(),
  receivedAt: instant.optional(),
  error: z.string().optional(),
  backups: z.array(
    z.object({ id: z.string(), finishedAt: instant, ok: z.boolean(), detail: z.string().optional() }),
  ),
});

const viewOf = async (
  { store, now }: IntakeDeps,
  scope: Scope,
  site: Site,
  policy: BackupPolicy | undefined,
) => {
  const named = { site: site.id, siteName: site.name, backups: [] };
  if (!policy) return { ...named, state: 'noPolicy' as const, problems: [] };
  const { settings, evidence, ticket } = policy;
  const [passed] = (await store.drills.list(scope, { site: site.id, state: 'passed', limit: 1 })).items;
  return {
    ...named,
    ...evidence,
    ...backupStatus(policy, now()),
    ticket,
    policy: settings,
    backups: evidence?.backups.slice(0, 50) ?? [],
    drillPassedAt: passed?.endedAt,
    drillManual: passed?.plan.manual && true,
    drillDueAt: drillDueAt(policy, passed?.endedAt),
  };
};

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const { backupPolicies } = store;

  const newUrl = ({ tenant }: Scope, site: string) => {
    const token = randomBytes(24).toString('base64url');
    return { url: `${deps.urls.self}/hooks/backup/${tenant}/${site}/${token}`, tokenHash: sha256(token) };
  };

  const receive = async (c: Context, scope: Scope, site: string, exitCode = 0): Promise<void> => {
    const text = (await readFileText(c)).trim();
    const at = now();
    // An exit code alone reports a backup that has just ended.
    const body =
      text === '' && c.req.query('exitCode')
        ? ({ status: exitCode === 0 ? 'ok' : 'failed', finishedAt: at } as const)
        : text.startsWith('[')
          ? parseJson(pgBackRestInfo, text)
          : parseJson(plainReport, text);
    const policy = await backupPolicies.update(scope, site, (old) => {
      const report = Array.isArray(body) ? fromPgBackRest(body, old.settings) : fromPlain(body);
      return {
        record: { ...old, evidence: addEvidence(old.evidence, withExitCode(report, exitCode, at), at) },
        action: 'evidence-received',
      };
    });
    if (!policy) throw noPolicy(site);
    await trackBackups(deps, policy);
  };

  route(app, {
    method: 'get',
    path: '/v1/site-backups',
    permission: 'recovery.read',
    summary: 'List the state of every site’s backups',
    tag,
    response: page(summarySchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const policies = new Map((await backupPolicies.list(scope)).items.map((one) => [one.id, one]));
      const views = await Promise.all(
        (await sitesOf(store, scope)).map((site) => viewOf(deps, scope, site, policies.get(site.id))),
      );
      return respond({ items: views });
    },
  });

  route(app, {
    method: 'get',
    path: '/v1/sites/:id/backups',
    record: 'backup-policy/:id',
    permission: 'recovery.read',
    summary: 'Get a site’s backup policy, evidence and state',
    tag,
    response: detailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const site = await siteOf(store, scope, c.req.param('id'));
      return respond(await viewOf(deps, scope, site, await backupPolicies.get(scope, site.id)));
    },
  });

  route(app, {
    method: 'put',
    path: '/v1/sites/:id/backup-policy',
    record: 'backup-policy/:id',
    permission: 'recovery.write',
    summary: 'Set a site’s backup policy',
    description: 'A change needs a `reason`. A change of `drill` also needs a newly signed check set.',
    tag,
    body: policyBody,
    response: detailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const site = await siteOf(store, scope, c.req.param('id'));
      const { reason, ...settings } = await readPolicy(c, policyBody);
      const missing = missingSettings(settings, (await productOfSite(store, scope, site))?.file);
      const names = missing.map((path) => path.slice(1).replace('/', '.'));
      if (missing[0]) throw invalidField(missing[0], 'missing', msg('drill.needsSettings', { names }));
      const { url, tokenHash } = newUrl(scope, site.id);
      const draft = {
        id: site.id,
        customer: site.customer,
        settings,
        tokenHash,
        episodes: 0,
        openedAt: now(),
      };
      const policy = await savePolicy(backupPolicies, scope, draft, reason);
      const isNew = policy.tokenHash === tokenHash;
      return respond({ ...(await viewOf(deps, scope, site, policy)), ...(isNew && { reportUrl: url }) });
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/sites/:id/backups',
    permission: 'recovery.report',
    summary: 'Report a site’s backups',
    description:
      'The body is one plain report, or the output of `pgbackrest info --output=json`; repeats change nothing. With `exitCode` it may be empty.',
    tag,
    query: reportQuery,
    body: z.union([plainReport, pgBackRestInfo]),
    response: summarySchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const site = await siteOf(store, scope, c.req.param('id'));
      await receive(c, scope, site.id, readQuery().exitCode);
      return respond(await viewOf(deps, scope, site, await backupPolicies.get(scope, site.id)));
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/sites/:id/backup-policy/token',
    permission: 'recovery.write',
    summary: 'Replace the URL to which a site’s backup job reports',
    tag,
    response: z.object({ reportUrl }),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id } = await siteOf(store, scope, c.req.param('id'));
      const { url, tokenHash } = newUrl(scope, id);
      const policy = await backupPolicies.update(scope, id, (old) => ({
        record: { ...old, tokenHash },
        action: 'token-rotated',
      }));
      if (!policy) throw noPolicy(id);
      return respond({ reportUrl: url });
    },
  });

  app.use('/hooks/backup/*', limitRefused());
  route(app, {
    method: 'post',
    path: '/hooks/backup/:tenant/:site/:token',
    permission: { public: 'the URL holds the secret token of the backup policy' },
    summary: 'Report a site’s backups without a key',
    description: 'Takes the same reports as `POST /v1/sites/{id}/backups`.',
    tag,
    query: reportQuery,
    body: z.union([plainReport, pgBackRestInfo]),
    response: z.object({}),
    handle: async (c, { readQuery, respond }) => {
      const { tenant, site, token } = c.req.param();
      const scope = { ...systemScope(tenant), requestId: c.var.requestId };
      if ((await backupPolicies.get(scope, site))?.tokenHash !== sha256(token))
        throw new DomainError('auth.invalid', msg('recovery.badToken'));
      await receive(c, scope, site, readQuery().exitCode);
      return respond({});
    },
  });
};
