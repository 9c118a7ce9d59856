/** Rebuilds a lost wave from the stored records of its upgrade and its sites. */
import type { UpgradeRecord, WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { english } from '@perennial/messages/plain';
import { system } from '../../platform/flow/draft.ts';
import { waveToRollBack } from '../upgrade/waves.ts';
import { allowFailed, apply, initialState, isOpen, send } from './apply.ts';
import type { WaveOrder } from './contract.ts';
import type { Member, WaveInput } from './state.ts';

/** An open site counts as working until it has reported, so that the wave never exceeds its concurrency limit. */
const memberOf = ({ site, state, outcome, rollback }: SiteUpgrade): Member => ({
  site,
  status: outcome ?? (state === 'planned' ? 'planned' : 'working'),
  ...(rollback && { reason: rollback.reason }),
});

/** The decisions that are in force, which the wave or its sites may have missed. */
const standingOrders = (upgrade: UpgradeRecord, { number }: WaveRun): WaveOrder[] => {
  const { abort, rollback, pausedAt } = upgrade;
  const orders: WaveOrder[] = [
    pausedAt === undefined
      ? { name: 'resume' }
      : { name: 'pause', by: system, reason: english('run.workflowLost') },
  ];
  if (abort) orders.push({ name: 'abort', by: abort.by, reason: abort.reason });
  if (rollback && waveToRollBack(upgrade)?.number === number) {
    const { now, by, reason, causedBy } = rollback;
    orders.push({ name: 'rollback', now, by, reason, causedBy });
  }
  return orders;
};

export const resumeWave = (
  upgrade: UpgradeRecord,
  wave: WaveRun,
  sites: readonly SiteUpgrade[],
  now: number,
): WaveInput => {
  const { number, name, parallel, soakMs, maxFailed } = wave;
  const input: WaveInput = {
    tenant: upgrade.tenant,
    upgrade: upgrade.no,
    wave: { number, name, parallel, soakMs, maxFailed },
    sites: sites.map(({ site }) => site),
    parent: { workflowId: upgrade.workflow.id },
  };
  let state = { ...initialState(input, now), members: sites.map(memberOf) };
  const open = state.members.filter(isOpen);
  if (open.length > 0) state.isInterrupted = true;
  if (wave.state === 'rolled-back') state.isBack = true;
  // A wave that has ended had its failures accepted.
  if (wave.state !== 'running' && wave.state !== 'stopped') allowFailed(state);
  for (const member of open) if (member.status !== 'planned') send(state, member, { name: 'report' });
  for (const order of standingOrders(upgrade, wave)) state = apply(state, { type: 'order', order }, now);
  return { ...input, carried: state };
};
