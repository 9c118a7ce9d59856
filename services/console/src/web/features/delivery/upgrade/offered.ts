/** The commands to offer in an upgrade's current state. The workflow has the final say. */

import type { PostedUpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/schema';
import type { SiteCommandName } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { isRollingBack } from '@perennial/domain/delivery/upgrade/site/rules';
import { openHold } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import type { SiteUpgrade, UpgradeDetail } from './queries.ts';

type Run = Pick<
  UpgradeDetail,
  'outcome' | 'phases' | 'pausedAt' | 'abort' | 'rollback' | 'blockers' | 'waves'
>;

/** `accept` is offered next to each finding instead. */
export type RunCommand = Exclude<PostedUpgradeCommand, 'accept'>;

export const offeredFor = ({
  outcome,
  phases,
  pausedAt,
  abort,
  rollback,
  blockers,
  waves,
}: Run): RunCommand[] => {
  if (outcome !== undefined) return waves.some(({ sites }) => sites.done > 0) ? ['rollback'] : [];
  if (phases.length === 0) return ['start', 'abort'];
  const retry: RunCommand[] = blockers.length > 0 ? ['retry'] : [];
  if (abort || rollback) return retry;
  const isBack = waves.every(({ state }) => state === 'planned');
  return [
    ...retry,
    pausedAt === undefined ? 'pause' : 'resume',
    ...(isBack ? [] : (['rollback'] as const)),
    'abort',
  ];
};

export type SiteAction = Exclude<SiteCommandName, 'accept'>;

export const offeredAt = (
  site: Pick<
    SiteUpgrade,
    | 'outcome'
    | 'state'
    | 'blockers'
    | 'begun'
    | 'downSince'
    | 'rollback'
    | 'heldRollback'
    | 'writerHolds'
    | 'task'
    | 'steps'
    | 'wave'
  >,
  run?: Pick<UpgradeDetail, 'phase' | 'outcome'>,
): SiteAction[] => {
  const { outcome, state, blockers, begun, downSince } = site;
  const release: SiteAction[] = openHold(site) && (outcome || blockers.length > 0) ? ['release-writers'] : [];
  if (site.heldRollback) return ['retry', 'keep', 'rollback', ...release];
  if (outcome === 'done') return ['rollback', ...release];
  if (outcome === 'failed' && begun.length > 0 && !isRollingBack(site))
    return ['retry', 'rollback', ...release];
  if (site.wave > 0 && (outcome === 'rolled-back' || outcome === 'skipped'))
    return ['retry', 'postpone', ...release];
  if (outcome !== undefined) return ['retry', ...release];
  const isByHand = site.task !== undefined || site.steps?.some(({ reported }) => reported);
  const isScheduled =
    state !== 'planned' || (run && !run.outcome && ['approval', 'notice', 'rollout'].includes(run.phase));
  const isUnchanged =
    begun.length === 0 && downSince === undefined && !isRollingBack(site) && !openHold(site);
  return [
    ...(blockers.length > 0 ? (['retry'] as const) : []),
    ...(site.rollback?.approval && !site.rollback.loss && state !== 'rolling-back'
      ? (['keep'] as const)
      : []),
    ...release,
    ...(site.wave > 0 && isScheduled && isUnchanged ? (['postpone'] as const) : []),
    ...(state === 'waiting' || state === 'parked' || isByHand ? (['extend-window'] as const) : []),
    ...(begun.length > 0 && !isRollingBack(site) ? (['rollback'] as const) : []),
    ...(blockers.length > 0 || (downSince === undefined && !isRollingBack(site)) ? (['skip'] as const) : []),
  ];
};

export const offersRunAgain = ({ outcome, stage, begun, blockers }: SiteUpgrade): boolean =>
  blockers.some(({ mayHaveRun }) => mayHaveRun) ||
  (begun.length > 0 && (outcome === 'failed' || stage === 'pre-flight'));
