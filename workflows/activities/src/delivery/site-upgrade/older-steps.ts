import { hasOlderMysqlSteps, testOlderSessions } from '@perennial/domain/delivery/site-data/older-steps';
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { asEvidence, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import type { Observation } from './observations.ts';

type Site = Pick<OpenSite, 'plan' | 'probed' | 'signal'>;

/** An agent runs only the plan's own scripts, so it cannot be asked. */
const sessionsAt = async ({ probed: { agent, target, planHash, env }, signal }: Site): Promise<string> => {
  if (agent) return '';
  const script = `exec bash -c ${quote(testOlderSessions)}`;
  return (await target.ask({ script, planHash, env, timeoutMs: 60_000 }, { signal })).output.trim();
};

/** Stops a plan whose signed backup steps would lose characters on this site's server. */
export const olderStepsAreExact = async (site: Site): Promise<Observation[]> => {
  if (!hasOlderMysqlSteps(site.plan.recipe)) return [];
  const of = { id: 'site.characterSet', tookMs: 0 };
  switch (await sessionsAt(site)) {
    case 'exact':
      return [{ ...of, verdict: 'passed', ...asEvidence(msg('site.sessionsKept')) }];
    case 'lossy':
      return [{ ...of, verdict: 'failed', isBinding: true, ...asEvidence(msg('site.sessionsChanged')) }];
    default:
      return [{ ...of, verdict: 'inconclusive', ...asEvidence(msg('site.sessionsUnknown')) }];
  }
};
