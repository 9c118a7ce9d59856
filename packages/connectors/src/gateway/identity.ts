/** Finds out which database a site really reaches, by every route: from the worker, from its scripts and from its agents. */
import type { ReachedDatabase } from '@perennial/domain/delivery/site-data/identity';
import { english } from '@perennial/messages/message';
import { askAgent } from '../upgrade/agent/target.ts';
import { identifyDirectly, identifyFromScripts, unreached } from '../upgrade/identity/read.ts';
import { openTarget } from '../upgrade/open-target.ts';
import { directDatabases } from './addresses.ts';
import { type Gateway, pollingAgent } from './gateway.ts';

type Options = { now: () => number; signal: AbortSignal };

const throughAgent = async (
  gateway: Gateway,
  { now, signal }: Options,
  id: string,
): Promise<ReachedDatabase[]> => {
  const box = await pollingAgent(gateway, id, now());
  const { databases, refused, unavailable } = await askAgent(box, { kind: 'identity' }, { signal });
  if (!databases) throw new Error(refused ?? unavailable);
  return databases;
};

export const reachedDatabases = async (gateway: Gateway, options: Options): Promise<ReachedDatabase[]> => {
  const { site, host } = gateway;
  const { signal } = options;
  if (signal.aborted) return [{ route: 'connection', failure: english('siteTest.noTime') }];
  const { target, checkAgent } = site;
  const direct = directDatabases(gateway).map((one) => identifyDirectly(one.field, one.direct, signal));
  const agents = new Set([checkAgent, target?.kind === 'agent' ? target.id : undefined]);
  const remote = [...agents].flatMap((agent) => (agent ? throughAgent(gateway, options, agent) : []));
  if (target && target.kind !== 'agent')
    remote.push(
      openTarget(target, host).then((opened) => identifyFromScripts(opened, signal).finally(opened.close)),
    );
  const atSite = remote.map((reading) => reading.catch((error: unknown) => unreached('scripts', error)));
  return (await Promise.all([...direct, ...atSite])).flat();
};
