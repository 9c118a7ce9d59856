/** Sends a survey's requests to a site: to its agent, or from the worker. */
import { reasonOf } from '@perennial/connectors/errors';
import { directSite } from '@perennial/connectors/probe/site';
import { askAgent } from '@perennial/connectors/upgrade/agent/target';
import { openTarget, type TargetHost, targetHostOf } from '@perennial/connectors/upgrade/open-target';
import { answerSurvey } from '@perennial/connectors/upgrade/survey/answer';
import type { ItemKind, SurveyAnswer, SurveyRequest } from '@perennial/domain/site-survey/schema';
import { agentSilentMs } from '@perennial/domain/site-test/rules';
import { shorten } from '@perennial/domain/text/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { Tested } from './trial.ts';

/** `planHash` is that of a plan which the site may follow. */
export type Surveying = Omit<Tested, 'store'> & {
  store: Pick<Tested['store'], 'agents' | 'registers' | 'siteSurveys'>;
  planHash?: string | undefined;
};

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
  ({ store, scope, now, signal, planHash }: Surveying, { agentBox }: TargetHost, id: string): Route =>
  async (request) => {
    const { seenAt = 0, protocol = 1 } = (await store.agents.find(scope.tenant, id))?.agent ?? {};
    if (!agentBox || now() - seenAt > agentSilentMs)
      throw new CodedError(msg('siteTest.agentSilent', { id }));
    if (protocol < 5) throw new CodedError(msg('coverage.oldAgent'));
    const work = {
      kind: 'survey',
      request,
      ...(request.part === 'host' && planHash && { planHash }),
    } as const;
    const { surveyed, refused, unavailable } = await askAgent(agentBox(id), work, { signal });
    if (!surveyed) throw new Error(refused ?? unavailable);
    return surveyed;
  };

const fromWorker =
  ({ site, signal }: Surveying, host: TargetHost): Route =>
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
export const routesTo = (surveying: Surveying): { machine: Route; databases: Route[] } => {
  const { connectors, scope, site, planHash } = surveying;
  const { id, target, checkAgent } = site;
  const host = targetHostOf(connectors, { tenant: scope.tenant, site: id });
  const agent = (name: string): Route => tolerant(throughAgent(surveying, host, name));
  const worker = tolerant(fromWorker(surveying, host));
  const second = checkAgent && !planHash ? agent(checkAgent) : worker;
  if (target?.kind !== 'agent') return { machine: worker, databases: [second] };
  return { machine: agent(target.id), databases: [agent(target.id), second] };
};
