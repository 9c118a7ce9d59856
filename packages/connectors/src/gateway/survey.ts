/** Sends a survey's requests to a site: to its agent, or from the worker. */
import type { ItemKind, SurveyAnswer, SurveyRequest } from '@perennial/domain/delivery/site-survey/schema';
import { shorten } from '@perennial/domain/text/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { reasonOf } from '../errors.ts';
import { directSite } from '../probe/site.ts';
import { askAgent } from '../upgrade/agent/target.ts';
import { openTarget } from '../upgrade/open-target.ts';
import { answerSurvey } from '../upgrade/survey/answer.ts';
import { type Gateway, pollingAgent } from './gateway.ts';

/** `planHash` is that of a plan which the site may follow. */
export type SurveyOptions = { now: () => number; signal: AbortSignal; planHash?: string | undefined };

/** A request that fails leaves its kinds unknown. */
export type Route = (request: SurveyRequest) => Promise<SurveyAnswer>;

const kindsOf: Record<SurveyRequest['part'], ItemKind[]> = {
  host: ['links', 'files', 'jobs'],
  server: ['databases', 'accounts', 'sessions', 'jobs', 'objects'],
  writers: ['accounts', 'sessions', 'jobs'],
  objects: ['objects'],
};

export const unread = (part: SurveyRequest['part'], error: string): SurveyAnswer => ({
  items: [],
  unknown: kindsOf[part].map((kind) => ({ kind, error: shorten(error, 300) })),
});

const throughAgent =
  (gateway: Gateway, { now, signal, planHash }: SurveyOptions, id: string): Route =>
  async (request) => {
    const box = await pollingAgent(gateway, id, now());
    const work = {
      kind: 'survey',
      request,
      ...(request.part === 'host' && planHash && { planHash }),
    } as const;
    const { surveyed, refused, unavailable } = await askAgent(box, work, { signal });
    if (!surveyed) throw new Error(refused ?? unavailable);
    return surveyed;
  };

const fromWorker =
  ({ site, host }: Gateway, signal: AbortSignal): Route =>
  async (request) => {
    const { id, target, connection = site.readOnlyConnection } = site;
    if (!target && request.part === 'host') throw new CodedError(msg('rollout.noTarget', { id }));
    const database = async () =>
      connection && { ...(await directSite({ id, connection }, host).database()), allow: host.allow };
    const opened = target && target.kind !== 'agent' ? await openTarget(target, host) : undefined;
    return answerSurvey({ journal: opened?.journal, database }, request, signal).finally(opened?.close);
  };

const tolerant =
  (route: Route): Route =>
  (request) =>
    route(request).catch((error: unknown) => unread(request.part, reasonOf(error)));

/** `databases` in the order to try. Outside an upgrade, the worker makes no connection to a site with a `checkAgent`. */
export const surveyRoutes = (
  gateway: Gateway,
  options: SurveyOptions,
): { machine: Route; databases: Route[] } => {
  const { target, checkAgent } = gateway.site;
  const agent = (id: string): Route => tolerant(throughAgent(gateway, options, id));
  const worker = tolerant(fromWorker(gateway, options.signal));
  const second = checkAgent && !options.planHash ? agent(checkAgent) : worker;
  if (target?.kind !== 'agent') return { machine: worker, databases: [second] };
  return { machine: agent(target.id), databases: [agent(target.id), second] };
};
