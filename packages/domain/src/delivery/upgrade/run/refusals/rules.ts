import { msg } from '@perennial/messages/plain';

/** User-facing reasons for rejecting an upgrade command. */
export const upgradeRefusals = {
  'state.ready': msg('upgrade.state.ready'),
  'state.started': msg('upgrade.state.started'),
  'state.over': msg('upgrade.state.over'),
  'state.paused': msg('run.paused'),
  'state.notPaused': msg('run.notPaused'),
  'state.aborting': msg('run.aborting'),
  'state.rollingBack': msg('run.rollingBack'),
  'notice.running': msg('upgrade.notice.running'),
  'rollout.notBegun': msg('upgrade.rollout.notBegun'),
  'wave.none': msg('upgrade.wave.none'),
  'wave.running': msg('upgrade.wave.running'),
  'scratch.exists': msg('upgrade.scratch.exists'),
  'blocker.none': msg('run.noSuchBlocker'),
  'finding.none': msg('upgrade.finding.none'),
  'plan.editedMeanwhile': msg('upgrade.plan.editedMeanwhile'),
  'plan.same': msg('upgrade.plan.same'),
  'person.needed': msg('run.personRequired'),
} as const;
export type UpgradeRefusal = keyof typeof upgradeRefusals;
