/** Why an upgrade does not take a command; the words are for the one who gave it. */
export const upgradeRefusals = {
  'state.ready': 'the upgrade has not begun: start it first',
  'state.started': 'the upgrade has begun already',
  'state.over': 'the upgrade has ended; all it takes is a rollback, which brings its sites back',
  'state.paused': 'it is paused already; resume it',
  'state.notPaused': 'it is not paused',
  'state.aborting': 'it is being called off; a retry takes up again what failed in that',
  'state.rollingBack': 'sites are being rolled back; a retry takes up again what failed in that',
  'notice.running': 'customers have been promised notice, and no site begins before it has ended',
  'rollout.notBegun': 'no wave has begun yet: abort it instead',
  'wave.none': 'there is no such wave, or it has not begun',
  'wave.running': 'a wave is under way: pause, and wait until its sites stand still',
  'blocker.none': 'nothing of the kind stands in the way; read the blockers of the upgrade',
  'finding.none': 'there is no such finding that may be accepted',
  'plan.same': 'the plan is the one the upgrade has',
  'person.needed': 'a person does this: sign in, or use a key that names its person',
} as const;
export type UpgradeRefusal = keyof typeof upgradeRefusals;
