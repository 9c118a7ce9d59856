import { registerId } from '@perennial/domain/customers/register/id';
import { invalidField, notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import type { Scope } from '@perennial/domain/scope/rules';
import { parseFileAs, readFileBody } from '@perennial/feature-kit/http/read-file';
import { siteOf } from '@perennial/feature-kit/http/sites';
import { msg } from '@perennial/messages/message';
import { instant, model, page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { assess } from './actions/assess.ts';
import { importAdvisories } from './actions/import.ts';
import { sendAdvisory } from './actions/send.ts';
import { trackPatches } from './actions/track.ts';
import { closures } from './records.ts';
import { formOf, isNamed, isOwn, type Vulnerability } from './rules/exposure.ts';
import { unknownCauses, verdicts } from './rules/match.ts';
import { noticeDue, notices } from './rules/notice.ts';
import { type OsvAdvisory, osvAdvisory, osvList } from './rules/osv.ts';
import { severities } from './rules/severity.ts';

const tag = 'Advisories';

const summarySchema = model('AdvisorySummary', {
  id: z.string(),
  aliases: z.array(z.string()),
  summary: z.string(),
  severity: z.enum(severities),
  withdrawn: z.boolean(),
  modifiedAt: instant,
  affectedSites: z.number(),
  unknownSites: z.number(),
  dueAt: instant.optional().describe('The earliest open patch deadline'),
});

const advisorySchema = model('Advisory', {
  ...summarySchema.shape,
  own: z.boolean().describe('Whether it is about the vendor’s own product, and can be withdrawn'),
  range: z
    .object({ product: z.string(), introduced: z.string().optional(), fixed: z.string().optional() })
    .optional()
    .describe('Set if it is one range of the vendor’s own product'),
  sites: z.array(
    z.object({
      site: z.string(),
      siteName: z.string(),
      verdict: z.enum(verdicts),
      matches: z.array(
        z.object({
          verdict: z.enum(verdicts),
          cause: z.enum(unknownCauses).optional(),
          release: z.string().optional(),
          component: z.string().optional(),
          version: z.string().optional(),
          fixedIn: z.string().optional(),
        }),
      ),
      dueAt: instant.optional(),
      closedAt: instant.optional(),
      closure: z.enum(closures).optional(),
      ticket: z.string().optional(),
      warned: z.boolean().describe('Whether its customer has been mailed a warning'),
      notice: z.enum(notices).optional().describe('What its customer has not been mailed yet'),
    }),
  ),
});

const importedSchema = model('AdvisoryImport', {
  added: z.number(),
  updated: z.number(),
  unchanged: z.number(),
});
const sentSchema = model('AdvisorySent', {
  sent: z.array(z.string()).describe('Names of customers'),
  unreachable: z
    .array(z.string())
    .describe('Names of the customers that have no owner with an email address'),
});
const listQuery = z.strictObject({ site: registerId.optional() });
const noteBody = closed({ note: text(2_000).optional() });
const wrapped = z.object({ vulns: osvList });

const readAdvisories = async (c: Context): Promise<OsvAdvisory[]> => {
  const file = await readFileBody(c);
  if (Array.isArray(file.value)) return parseFileAs(osvList, file);
  return 'vulns' in Object(file.value) ? parseFileAs(wrapped, file).vulns : [parseFileAs(osvAdvisory, file)];
};

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  const load = async (scope: Scope, only?: string) => {
    const { vulnerabilities, sites: all, verdictAt } = await assess(store, scope);
    const statuses = new Map((await store.patchStatuses.list(scope)).items.map((one) => [one.id, one]));
    const viewOf = (vulnerability: Vulnerability) => {
      const sites = all
        .filter(({ id }) => id === (only ?? id))
        .map((site) => {
          const status = statuses.get(site.id);
          const exposure = status?.exposures.findLast(({ advisory }) => isNamed(vulnerability, advisory));
          const isOpen = exposure !== undefined && exposure.closedAt === undefined;
          const found = { ...exposure, ...verdictAt(site, vulnerability) };
          return {
            ...found,
            warned: vulnerability.warned?.some((one) => one.site === site.id) ?? false,
            notice: noticeDue(vulnerability, site.id, found),
            customer: site.customer,
            site: site.id,
            siteName: site.name,
            isOpen,
            ticket: isOpen ? status?.ticket : undefined,
          };
        })
        .toSorted((a, b) => verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict));
      const count = (wanted: string): number => sites.filter(({ verdict }) => verdict === wanted).length;
      const deadlines = sites.flatMap(({ isOpen, dueAt }) => (isOpen && dueAt) || []);
      const dueAt = deadlines.length === 0 ? undefined : Math.min(...deadlines);
      return {
        ...vulnerability,
        own: isOwn(vulnerability),
        range: formOf(vulnerability),
        sites,
        affectedSites: count('affected'),
        unknownSites: count('unknown'),
        dueAt,
      };
    };
    const views = vulnerabilities.map(viewOf);
    // Any other advisory would tell a customer where the vendor's other customers are vulnerable.
    return scope.customer === undefined
      ? views
      : views.filter(({ sites }) => sites.some(({ verdict, since }) => verdict === 'affected' || since));
  };
  const find = async (scope: Scope, id: string) => {
    const found = (await load(scope)).find((one) => isNamed(one, id));
    if (!found) throw notFound(msg('record.notFound', { id }));
    return found;
  };

  route(app, {
    method: 'get',
    path: '/v1/advisories',
    permission: 'site-security.read',
    summary: 'List advisories, the most urgent first',
    description:
      'Advisories that are aliases of each other are one item. A customer gets those that affect or affected its sites.',
    tag,
    query: listQuery,
    response: page(summarySchema),
    handle: async (c, { readQuery, respond }) => {
      const { site } = readQuery();
      if (site !== undefined) await siteOf(store, c.var.scope, site);
      const items = (await load(c.var.scope, site)).toSorted(
        (a, b) =>
          (a.dueAt ?? Number.MAX_VALUE) - (b.dueAt ?? Number.MAX_VALUE) ||
          b.unknownSites - a.unknownSites ||
          severities.indexOf(a.severity) - severities.indexOf(b.severity),
      );
      return respond({ items });
    },
  });

  route(app, {
    method: 'get',
    path: '/v1/advisories/:id',
    permission: 'site-security.read',
    summary: 'Get an advisory by its id or an alias, with the verdict for each site',
    tag,
    response: advisorySchema,
    handle: async (c, { respond }) => respond(await find(c.var.scope, c.req.param('id'))),
  });

  route(app, {
    method: 'post',
    path: '/v1/advisories',
    permission: 'site-security.write',
    summary: 'Import advisories in OSV format',
    description:
      'The body is one advisory, a list of up to 500, or `{"vulns": […]}` as osv.dev returns it, in JSON or YAML.',
    tag,
    body: z.union([z.array(z.unknown()), z.record(z.string(), z.unknown())]),
    response: importedSchema,
    handle: async (c, { respond }) =>
      respond(await importAdvisories(deps, c.var.scope, await readAdvisories(c))),
  });

  route(app, {
    method: 'post',
    path: '/v1/advisories/:id/send',
    permission: 'site-security.write',
    summary: 'Mail an advisory to the owners of the customers that it affects',
    description:
      'Each owner learns of their own sites only, and only what is new: a warning, another fixed version, or that a warning no longer holds.',
    tag,
    body: noteBody,
    response: sentSchema,
    handle: async (c, { readBody, respond }) => {
      const found = await find(c.var.scope, c.req.param('id'));
      return respond(await sendAdvisory(deps, c.var.scope, found, (await readBody()).note));
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/advisories/:id/withdraw',
    permission: 'site-security.write',
    summary: 'Withdraw an advisory for the vendor’s own product',
    description: 'Closes its deadlines, and mails the owners who were warned.',
    tag,
    body: noteBody,
    response: sentSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, now] = [c.var, deps.now()];
      const { id, aliases, own } = await find(scope, c.req.param('id'));
      const { note } = await readBody();
      if (!own) throw invalidField('', 'notOwn', msg('advisory.notOwn', { id }));
      for (const name of [id, ...aliases])
        await store.advisories.update(scope, name, (old) =>
          old.withdrawnAt === undefined
            ? {
                record: { ...old, withdrawnAt: now, modifiedAt: Math.max(now, old.modifiedAt + 1) },
                action: 'withdrawn',
              }
            : undefined,
        );
      await trackPatches(deps, scope.tenant);
      return respond(await sendAdvisory(deps, scope, await find(scope, id), note));
    },
  });
};
