import { ticketNumber } from '@perennial/domain/desk/ticket/schema';
import { DomainError } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { approvalStates } from '@perennial/domain/platform/approval/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { siteOf } from '@perennial/feature-kit/http/sites';
import { addReadRoutes, findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import { localeOf } from '@perennial/service-kit/language';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { approvalFor } from '@perennial/store/platform/approval/find';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { meteringOf, withinContracts } from '../../contracts/entitlement/api/index.ts';
import { giveApproval } from '../../platform/approval/api/index.ts';
import { recordManualDrill, requestDrill } from './actions/request.ts';
import { type Drill, drill as type } from './records.ts';
import { planApproval, reportApproval } from './rules/approvals.ts';
import { stepsOf } from './rules/checks.ts';
import { detailIn, unconfirmedIn } from './rules/detail.ts';
import { manualDrillBody } from './rules/manual.ts';
import { comparisons, drillFindings, drillPhases, drillStates, outcomes } from './rules.ts';

const target = z.object({ ms: z.number(), source: z.enum(['contract', 'policy']) });
const approval = z.object({ no: z.string(), state: z.enum(approvalStates) }).optional();

const summarySchema = model('DrillSummary', {
  no: z.string(),
  site: z.string(),
  siteName: z.string(),
  customer: z.string(),
  state: z.enum(drillStates),
  manual: z
    .object({
      outcome: z.enum(outcomes),
      backup: z.string(),
      evidence: z.string(),
      startedAt: instant,
      endedAt: instant,
      recoveredTo: instant.optional(),
    })
    .optional()
    .describe('What the vendor entered for a manual drill, of which Perennial measured nothing'),
  targets: z.object({ rpo: target, rto: target }),
  result: z
    .object({
      findings: z.array(z.enum(drillFindings)),
      backup: z.string().optional(),
      files: z.number().optional().describe('Restored attachments'),
      comparison: z
        .enum(comparisons)
        .optional()
        .describe('Of the copy with the live site; absent if they were not compared'),
      readOnlyVerified: z.boolean(),
      declaredAt: instant.optional(),
      recoveredTo: instant.optional(),
      rpoMs: z.number().optional(),
      rtoMs: z.number().optional(),
    })
    .optional(),
  ticket: z.string().optional(),
  openedAt: instant,
  openedBy: z.string(),
  endedAt: instant.optional(),
});

const drillSchema = model('Drill', {
  ...summarySchema.shape,
  cancelling: z.boolean().optional(),
  unconfirmed: z.string().optional().describe('What a partial comparison could not confirm'),
  steps: z.array(
    z.object({
      id: z.string(),
      phase: z.enum(drillPhases),
      name: z.string().optional(),
      outcome: z.enum(outcomes).optional().describe('Absent if it has not run'),
      tookMs: z.number().optional(),
      detail: z.string().optional(),
    }),
  ),
  approval,
  reportHash: z.string().optional(),
  reportApproval: approval,
});

const requestBody = closed({
  ticket: ticketNumber.optional().describe('A drill request that has already drawn on the contract'),
});
const cancelBody = closed({ reason: reasonText });

const summaryOf = (drill: Drill) => ({ ...drill, manual: drill.plan.manual });

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const tag = type.labels.en.plural;
  const detailOf = async (drill: Drill, locale: Locale) => ({
    ...summaryOf(drill),
    unconfirmed: drill.result?.comparison === 'partial' ? unconfirmedIn(locale, drill.steps) : undefined,
    steps: stepsOf(drill.plan).map((step) => {
      const ran = drill.steps.find(({ id }) => id === step.id);
      return ran
        ? { ...ran, detail: detailIn(locale, ran.detail), tookMs: ran.endedAt - ran.startedAt }
        : step;
    }),
    approval: await approvalFor(store, planApproval(drill)),
    reportHash: drill.report?.hash,
    reportApproval: drill.report && (await approvalFor(store, reportApproval(drill, drill.report.hash))),
  });

  addReadRoutes(
    app,
    type,
    store.drills,
    { schema: summarySchema, of: summaryOf },
    { schema: drillSchema, of: (drill, _scope, locale) => detailOf(drill, locale) },
  );

  route(app, {
    method: 'post',
    path: '/v1/sites/:id/drills',
    permission: 'recovery.write',
    summary: 'Request a disaster-recovery drill',
    description:
      'It starts when the customer’s owner approves it. If the site has an open drill, that one is returned.',
    tag,
    body: requestBody,
    response: drillSchema,
    statuses: { 201: 'The drill' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const site = await siteOf(store, scope, c.req.param('id'));
      const { ticket } = await readBody();
      const metering = await meteringOf(deps, scope, { ticket, kind: 'drill', customers: [site.customer] });
      const drill = await withinContracts(deps, scope, now(), requestDrill(deps, scope, site, metering));
      return respond(await detailOf(drill, localeOf(c)), 201);
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/sites/:id/manual-drills',
    permission: 'recovery.write',
    summary: 'Record a manual disaster-recovery drill',
    description:
      'It counts when the customer’s owner confirms it. A missed target fails it, whatever `outcome` says.',
    tag,
    body: manualDrillBody,
    response: drillSchema,
    statuses: { 201: 'The drill' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const site = await siteOf(store, scope, c.req.param('id'));
      const { ticket, ...manual } = await readBody();
      const metering = await meteringOf(deps, scope, { ticket, kind: 'drill', customers: [site.customer] });
      const drill = await withinContracts(
        deps,
        scope,
        now(),
        recordManualDrill(deps, scope, site, metering, manual),
      );
      return respond(await detailOf(drill, localeOf(c)), 201);
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/drills/:no/cancel',
    permission: 'recovery.write',
    summary: 'Cancel a drill',
    description:
      'A pending approval is withdrawn. A step that is running finishes, and then the copy is deleted.',
    tag,
    body: cancelBody,
    response: drillSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const found = await findRecord(store.drills, scope, c.req.param('no'));
      const { reason } = await readBody();
      const drill = await store.drills.update(scope, found.no, (old) => {
        if (old.cancelling) return undefined;
        if (!type.isOpen(old))
          throw new DomainError('record.illegalTransition', msg('drill.ended', { no: old.no }));
        return { record: { ...old, cancelling: true }, action: 'cancelled', reason };
      });
      await store.jobs.setDue('drill', { tenant: scope.tenant, id: found.no }, now());
      const asked = await approvalFor(store, planApproval(found));
      if (asked?.state === 'pending') {
        const command = { key: found.no, receivedAt: c.var.receivedAt };
        await giveApproval(deps, scope, asked, { name: 'withdraw', body: { reason } }, command);
      }
      return respond(await detailOf(drill ?? found, localeOf(c)));
    },
  });
};
