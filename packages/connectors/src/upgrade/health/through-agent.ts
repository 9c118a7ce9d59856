/** The worker's side of a probe that a site's agent runs. */

import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import type { Probe } from '@perennial/domain/delivery/upgrade/plan/rules';
import { destinationOf } from '@perennial/domain/platform/net/destination';
import { CodedError } from '@perennial/messages/coded-error';
import { asEvidence, msg } from '@perennial/messages/message';
import { askAgent } from '../agent/target.ts';
import type { Measuring, ProbedSite } from './site.ts';

const hasConnection = (site: ProbedSite): boolean =>
  (site.readOnlyConnection ?? site.connection) !== undefined;

const mayCall = ({ url = '', deps }: ProbedSite): boolean =>
  !('fault' in destinationOf(url, deps.allow, 'PERENNIAL_SITE_ALLOW'));

/** A version 1 plan uses the agent only for what the worker cannot do. */
const needsAgent = ({ kind }: Probe, site: ProbedSite, whole: boolean): boolean => {
  if (kind === 'sql') return site.planVersion !== 1 || !hasConnection(site);
  if (kind === 'http') return site.planVersion !== 1 || !mayCall(site);
  return kind === 'command' && whole;
};

/** Returns undefined if the worker is to run the probe itself. */
export const measureThroughAgent = async (
  probe: Probe,
  site: ProbedSite,
  { whole = false, ...waiting }: Measuring,
): Promise<Measurement | undefined> => {
  const { agent, planHash, env, url } = site;
  if (!agent || !needsAgent(probe, site, whole)) return undefined;
  const answer = await askAgent(agent, { kind: 'probe', planHash, probe, whole, env, url }, waiting);
  if (answer.measured) return answer.measured;
  if (answer.noDatabase)
    return hasConnection(site) ? undefined : { ...asEvidence(msg('health.agentNoDatabase')) };
  throw new CodedError(answer.refused ?? answer.unavailable ?? msg('site.agentUnexpected'));
};
