/** Why the upgrade of a site does not take a command; the words are for the one who gave it. */
export const siteRefusals = {
  'site.planned': 'its wave has not begun yet',
  'site.done': 'the site is on the new version: roll it back instead',
  'site.skipped': 'the site is left out already',
  'site.rolledBack': 'the site is on its old version already: retry takes it up again',
  'site.rollingBack': 'the site is being rolled back',
  'site.untouched': 'nothing has been changed at the site yet: skip it instead',
  'site.down': 'users are off the system: roll it back instead',
  'site.soaking': 'users are on the new version already: roll it back instead',
  'site.over': 'the site has ended: retry takes it up again',
  'plan.unsigned':
    'the plan of the upgrade is not signed as it is now, and nothing begins before: have it signed (`perennial upgrade show` names the approval), then retry',
  'plan.leftOut':
    'the plan of the upgrade leaves this site out by now: `perennial upgrade replan` with it, or open another upgrade for it',
  'notice.running': 'customers have been promised notice of the new plan: retry once it has ended',
  'blocker.none': 'nothing stands in the way of this site',
  'finding.none': 'there is no such finding that may be accepted; read the blockers of the site',
  'window.past': 'the window has to end in the future, and within seven days',
  'person.needed': 'a person does this: sign in, or use a key that names its person',
} as const;
export type SiteRefusal = keyof typeof siteRefusals;
