/** Redirects an activity's scripts, probes and comparisons from a site to its scratch copy. */

import type { AgentBox } from '@perennial/connectors/upgrade/agent/port';
import { agentTarget } from '@perennial/connectors/upgrade/agent/target';
import type { ProbedSite } from '@perennial/connectors/upgrade/health/site';
import type { UpgradeTarget } from '@perennial/connectors/upgrade/ports';
import { copyUrl, openScratchCopy } from '@perennial/connectors/upgrade/scratch/open';
import { withShellOf } from '@perennial/connectors/upgrade/strict';
import { type Coverage, coverageEnv } from '@perennial/domain/site-data/coverage';
import type { UpgradePlan } from '@perennial/domain/upgrade/plan/rules';
import { msg } from '@perennial/messages/message';
import { permanentFailure } from '../flow/failure.ts';

type Access = { target: UpgradeTarget; probed: ProbedSite; coverage: Coverage };

/** In lower case, so that no HTTP probe can name it. */
const connection = 'env:scratch';

const isInCopy = (path: string): boolean => !path.startsWith('/') && !path.split('/').includes('..');

export const atScratch = async (
  {
    plan,
    target: live,
    probed,
    coverage: whole,
    signal,
  }: Access & { plan: UpgradePlan; signal: AbortSignal },
  upgrade: string,
): Promise<Access> => {
  const { agent, deps } = probed;
  // Any other path would name the live site's file.
  const coverage = { ...whole, files: whole.files.filter(isInCopy) };
  const { PERENNIAL_FILES: _, ...others } = probed.env ?? {};
  const env = { ...others, ...coverageEnv(coverage) };
  const detached = { ...probed, env, connection: undefined, readOnlyConnection: undefined, isScratch: true };
  if (agent) {
    // Its protocol is known once it has answered.
    if ((await agent.protocol()) < 2) await live.facts({ signal });
    if ((await agent.protocol()) < 2) throw permanentFailure(msg('siteTest.agentOld'), 'agent');
    const box: AgentBox = { ...agent.box, give: (task) => agent.box.give({ ...task, scratch: upgrade }) };
    const target = agentTarget(box);
    return { target, coverage, probed: { ...detached, target, agent: { ...agent, box } } };
  }
  const copy = await openScratchCopy(live, { upgrade, recipe: plan.recipe }, signal);
  const { database } = copy;
  const url = copyUrl(copy, probed.url);
  const target = withShellOf(plan, copy.target);
  return {
    target,
    coverage,
    probed: {
      ...detached,
      target,
      url,
      connection: database && connection,
      deps: {
        allow: url ? [...deps.allow, new URL(url).host] : deps.allow,
        resolveSecret: async (name) =>
          name === connection && database ? database : deps.resolveSecret(name),
      },
    },
  };
};
