/** Redirects scripts, probes and comparisons from a site to its scratch copy. */

import { type Coverage, coverageEnv } from '@perennial/domain/delivery/site-data/coverage';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { AgentBox } from '../upgrade/agent/port.ts';
import { agentTarget } from '../upgrade/agent/target.ts';
import { copyUrl, openScratchCopy } from '../upgrade/scratch/open.ts';
import { withShellOf } from '../upgrade/strict.ts';
import type { SiteAccess } from './gateway.ts';

type Access = SiteAccess & { coverage: Coverage };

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
    const box: AgentBox = { ...agent, give: (task) => agent.give({ ...task, scratch: upgrade }) };
    const target = agentTarget(box);
    return { target, coverage, probed: { ...detached, target, agent: box } };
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
