import type { AgentTask } from '@perennial/domain/delivery/upgrade/agent/task';
import type { SitePart } from '@perennial/domain/delivery/upgrade/plan/hash';
import { msg } from '@perennial/messages/message';
import type { AgentSite } from '../agent/probe.ts';
import { OrderRefused } from '../errors.ts';
import type { UpgradeTarget } from '../ports.ts';
import { copyUrl, openScratchCopy } from './open.ts';

type Place = { target: UpgradeTarget; site?: AgentSite };

/** Where an agent carries out a task: at the live site, or in the scratch copy that the task names. */
export const placeOfTask = async (
  live: Place,
  { scratch, work }: AgentTask,
  { recipe }: Partial<SitePart>,
  signal: AbortSignal,
): Promise<Place> => {
  if (scratch === undefined) return live;
  const copy = await openScratchCopy(live.target, { upgrade: scratch, recipe }, signal);
  if (!copy.url && work.kind !== 'execute') throw new OrderRefused(msg('scratch.gone'));
  const { DATABASE_URL: _, ...secrets } = live.site?.secrets ?? {};
  const siteUrl = copyUrl(copy, live.site?.siteUrl ?? (work.kind === 'probe' ? work.url : undefined));
  return {
    target: copy.target,
    site: { siteUrl, secrets, env: copy.database ? { DATABASE_URL: copy.database } : {}, isScratch: true },
  };
};
