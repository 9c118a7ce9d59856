import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { may } from '@perennial/domain/platform/access/policy';
import {
  anomalyKinds,
  type CollectorResult,
  type CollectorRun,
  collectorGaps,
  collectorKinds,
  collectorLimits,
} from '@perennial/domain/prevention/collector/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/messages/translate';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { collectingSite } from '../actions/start.ts';
import { collectorMessages } from '../messages.ts';
import { describeResults } from '../rules/describe.ts';
import { entryKinds, siteEvents, type TimelineEntry } from './timeline.ts';

const runSchema = model('CollectorRun', {
  id: z.string(),
  site: z.string(),
  siteName: z.string(),
  at: instant,
  endedAt: instant.optional().describe('Absent while collectors run'),
  sharedWith: z.array(z.string()).describe('The other tickets that show this run'),
  findings: z.array(
    z.object({
      kind: z.enum(anomalyKinds),
      text: z.string(),
      since: instant.optional(),
      count: z.number().optional(),
      session: z.number().optional(),
      detail: z.string().optional().describe('Raw output, for staff only'),
    }),
  ),
  gaps: z
    .array(z.object({ reason: z.enum(collectorGaps), text: z.string() }))
    .describe('What could not be seen'),
  normal: z.string().optional(),
  output: z.enum(['available', 'expired', 'none']),
});

export const evidenceSchema = model('TicketEvidence', {
  collectable: z.boolean().describe('Whether the ticket’s site has collectors'),
  site: z.string().describe('The ticket’s present site'),
  timeZone: z.string().describe('Of that site. The findings state times in it'),
  siteStated: z.boolean().describe('False if the ticket’s site is a guess'),
  runs: z.array(runSchema).describe('The ten newest; those of the ticket’s present site first'),
  timeline: z
    .array(z.object({ at: instant, kind: z.enum(entryKinds), text: z.string(), no: z.string().optional() }))
    .describe('Newest first'),
});

export const outputSchema = model('CollectorOutput', {
  id: z.string(),
  kind: z.enum(collectorKinds),
  text: z.string(),
});

const isExpired = ({ now }: IntakeDeps, { at }: CollectorRun): boolean =>
  now() - at >= collectorLimits.outputDays * dayMs;

/** Checks the age itself, because a restore brings expired rows back for a moment. */
export const outputsOf = async (deps: IntakeDeps, run: CollectorRun): Promise<CollectorResult[]> =>
  isExpired(deps, run) ? [] : deps.store.collectorRuns.outputs(run);

export const evidenceOf = async (deps: IntakeDeps, scope: Scope, ticket: TicketRecord, locale: Locale) => {
  const { store } = deps;
  const system = { ...scope, actor: systemActor };
  const [stored, collecting] = await Promise.all([
    store.collectorRuns.ofTicket(scope.tenant, ticket.no),
    collectingSite(store, system, ticket),
  ]);
  const head = {
    collectable: collecting !== undefined,
    site: ticket.site,
    timeZone: ticket.context.timeZone,
    siteStated: sourceOf(ticket, 'site') === 'stated',
  };
  if (stored.length === 0) return { ...head, runs: [], timeline: [] };
  const sites = await store.registers.getMany(
    system,
    'sites',
    stored.map(({ site }) => site),
  );
  const seesOutput = may(scope, 'collector.output');
  const viewOf = async (run: CollectorRun) => {
    const { name = run.site, timeZone = 'UTC' } = sites.get(run.site) ?? {};
    const raw = seesOutput ? await outputsOf(deps, run) : [];
    const results = run.results.map((result) => raw.find(({ id }) => id === result.id) ?? result);
    const absent = seesOutput && isExpired(deps, run) ? 'expired' : 'none';
    return {
      ...run,
      ...describeResults(results, timeZone, locale),
      siteName: name,
      sharedWith: run.tickets.filter((no) => no !== ticket.no),
      output: raw.some(({ output, error }) => output || error) ? 'available' : absent,
    } as const;
  };
  const isHere = ({ site }: { site: string }): boolean => site === ticket.site;
  const runs = await Promise.all(
    stored.toSorted((a, b) => Number(isHere(b)) - Number(isHere(a))).map(viewOf),
  );
  const [current, site] = [runs.find(isHere), sites.get(ticket.site)];
  if (!current || !site) return { ...head, runs, timeline: [] };
  const timeline = [
    ...current.findings.flatMap(({ since, kind }): TimelineEntry[] =>
      since ? [{ at: since, kind: 'finding', text: collectorMessages(locale)('began', { kind }) }] : [],
    ),
    ...(await siteEvents(
      deps,
      scope,
      { ticket, site, until: Math.max(current.at, ticket.openedAt) },
      locale,
    )),
  ];
  return { ...head, runs, timeline: timeline.toSorted((a, b) => b.at - a.at) };
};
