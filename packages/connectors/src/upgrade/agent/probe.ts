/** The agent's side of a probe from a signed plan. */

import type { AgentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import type { AgentAnswer, ProbeWork } from '@perennial/domain/delivery/upgrade/agent/task';
import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import type { Probe } from '@perennial/domain/delivery/upgrade/plan/rules';
import { methodOf, probeLimits } from '@perennial/domain/prevention/probe/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { secretsOf } from '../../probe/http-request.ts';
import { agentSecrets } from '../../probe/site.ts';
import { measure } from '../health/measure.ts';
import type { ProbedSite } from '../health/site.ts';
import type { UpgradeTarget } from '../ports.ts';

export type AgentSite = Pick<AgentConfig, 'siteUrl' | 'env' | 'secrets' | 'checks' | 'cover'> &
  Pick<ProbedSite, 'isScratch'>;

/** The read-only role first. */
export const databaseUrlsOf = ({ env, secrets, checks }: AgentSite): string[] =>
  [checks?.database, secrets?.DATABASE_URL ?? env?.DATABASE_URL].filter((url) => url !== undefined);

const loopback = ['localhost', '127.0.0.1', '[::1]'];

const sendsData = (probe: Probe): boolean =>
  probe.kind === 'http' && (!['GET', 'HEAD'].includes(methodOf(probe)) || secretsOf(probe).length > 0);

/** Without its rows, a digest still covers the whole result. */
const sendable = (measured: Measurement): Measurement =>
  measured.digest && Buffer.byteLength(JSON.stringify(measured)) > probeLimits.agentResultBytes
    ? { ...measured, digest: { count: measured.digest.count, hash: measured.digest.hash } }
    : measured;

export const answerProbe = async (
  work: ProbeWork,
  { siteUrl, env, secrets, checks, isScratch }: AgentSite,
  target: UpgradeTarget,
  signal: AbortSignal,
): Promise<Omit<AgentAnswer, 'id'>> => {
  const { probe, planHash, whole } = work;
  const [reader] = databaseUrlsOf({ checks });
  const [database] = databaseUrlsOf({ env, secrets });
  if (probe.kind === 'sql' && !reader && !database) return { noDatabase: true };
  const url = siteUrl ?? work.url;
  const host = URL.parse(url ?? '')?.hostname ?? '';
  // The plan's signatures do not cover the URL in the register.
  if (siteUrl === undefined && !loopback.includes(host) && sendsData(probe))
    return { measured: asEvidence(msg('health.agentNoSiteUrl')) };
  const site: ProbedSite = {
    url,
    isScratch,
    atAgent: true,
    // In lower case, so that no HTTP probe can name them.
    connection: database && 'env:database',
    readOnlyConnection: reader && 'env:reader',
    target,
    planHash,
    env: work.env,
    deps: {
      allow: [host],
      resolveSecret: agentSecrets({ ...secrets, ...(reader && { reader }), ...(database && { database }) }),
    },
  };
  return { measured: sendable(await measure(probe, site, { signal, whole })) };
};
