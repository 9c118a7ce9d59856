export const site = {
  'site.busy': 'Upgrade {upgrade} is running at {site} and must end there first.',
  'site.overran':
    'The site was rolled back {count} times because its window closed. It needs longer windows.',
  'site.wouldOverrun': 'The step "{step}" would not end within the window.',
  'site.rollbackRehearsed': 'The rollback is part of the rehearsal.',
  'site.noWindow': 'No window in the next year is {duration} long. Extend one, or agree on longer windows.',
  'site.workflowLost': 'Its workflow was lost in the stage {siteStage}. Roll the site back, or retry.',
  'site.lostInRollback': 'Its workflow was lost during the rollback. Retry to complete the rollback.',
  'site.downtimeOverdue': 'The announced downtime has passed.',
  'site.undecided': 'Nobody decided in time. {why}',
  'site.rollbackHeld':
    'A rollback of this site is held. Sign its loss, fix forward with `retry`, or keep the new version with `keep`.',
  'site.notHeld': 'This site has no rollback that can still be withdrawn.',
  'site.lossUnsigned':
    'The rollback would discard users’ writes. A lead and the customer’s owner must sign {no}.',
  'site.lossNotAccepted':
    'The loss in {no} was not accepted. Fix forward, keep the new version, or request the rollback again.',
  'site.lossNotCounted': 'Users’ writes could not be counted: {detail}',
  'site.copyWaitOver': 'The safety copy failed and the plan’s waiting time ran out.',
  'site.copyWaived': '{by} let the rollback continue without a safety copy: {reason}',
  'site.keptInWave':
    'The rollback stopped because these sites keep the new version: {sites}. Retry to continue the upgrade, or abort it.',
  'site.rollbackWithdrawn': 'The site keeps the new version.',
  'site.writersHeld': 'Other writers held: {count}.',
  'site.writersReleased': 'The other writers were released.',
  'site.writersStillHeld': 'Other writers are still held, because their release failed: {detail}',
  'site.writersNotHeld': 'No writers are held at this site.',
  'site.writersHoldNeeded':
    'The site is still working. Writers can be released only while it is blocked or has failed.',
  'site.lossAfterRelease':
    'Other writers were released after this count. What they wrote until the restore is discarded too: send it again, or take it from the last safety copy.',
} as const;
