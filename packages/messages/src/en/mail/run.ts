export const run = {
  'run.blocked': 'Action is required in the phase "{phase}".',
  'run.phase-warning': 'The phase "{phase}" has used most of its planned time.',
  'run.phase-late': 'The phase "{phase}" is overdue.',
  'run.phase-escalated': 'The phase "{phase}" has exceeded its planned time by more than 50%.',

  'migration.table-parked': 'A table has stopped in the phase "{phase}".',
  'migration.slot-growing':
    'The replication slot on the source retains {retainedMb} MB of WAL. It is dropped at {limitMb} MB. Resume the run or clear its blockers, so that changes are applied again.',
  'migration.slot-lost':
    'The replication slot reached its limit of {limitMb} MB and was dropped to protect the source. All tables will be compared in full before the cutover.',
  'migration.frozen': 'The cutover has begun. The old system no longer accepts writes.',
  'migration.cut-over': 'The new system is live.',
  'migration.back-out': 'The cutover is being backed out.',
  'migration.reconciled':
    'The trial load is complete. Check the reconciliation, then reload or ask the customer to sign.',
  'migration.closed': 'The migration is complete.',
  'migration.rolled-back': 'The migration was rolled back. The old system is in service.',
  'migration.aborted': 'The migration was aborted.',
  'cutover.cutover-called.subject': '{site}: stop work in the old system by {freezeAt}',
  'cutover.cutover-called':
    '{site} is moving to the new system. Please save your work and stop using the old system by {freezeAt}. It accepts no entries after that.\nWe will tell you when you can work again.',
  'cutover.cut-over.subject': '{site}: the new system is open',
  'cutover.cut-over':
    '{site} has moved to the new system. Please work there from now on. The old system no longer accepts entries.',
  'cutover.backed-out.subject': '{site}: the move is cancelled, continue in the old system',
  'cutover.backed-out':
    'The move of {site} to the new system was cancelled. Please continue to work in the old system. We will tell you before another attempt.',
  'cutover.rollback-called.subject': '{site}: stop work in the new system now',
  'cutover.rollback-called':
    '{site} is returning to the old system. Please save your work and stop using the new system now.\nWe will tell you when you can work again.',
  'cutover.rollback-called-off.subject': '{site}: continue in the new system',
  'cutover.rollback-called-off':
    'The return of {site} to the old system was cancelled. Please continue to work in the new system.',
  'cutover.rolled-back.subject': '{site}: the old system is open again',
  'cutover.rolled-back':
    '{site} has returned to the old system. Please work there from now on, and no longer in the new system.',
  'cutover.checkEntries':
    'If you entered anything in the new system, check that the old system has it, and tell us if it is missing.',

  'upgrade.start-missed':
    'The upgrade was scheduled for {at}, but its plan is not signed. Do one of the following:\n- Sign it: perennial upgrade approve {no} (if it was never started, run perennial upgrade start {no} first). It begins once the notice period ends and a window opens.\n- Reschedule it: perennial upgrade replan {no}\n- Abort it: perennial upgrade abort {no}',
  'upgrade.wave-late-start':
    'The wave "{wave}" has not started on time: the previous wave is still running, or action is required.',
  'upgrade.wave-late': 'The wave "{wave}" is overdue.',
  'upgrade.wave-escalated': 'The wave "{wave}" has exceeded its planned time by more than 50%.',
  'upgrade.wave-stopped': 'A wave has stopped because sites failed.',
  'upgrade.rollback-called': 'Sites are being rolled back.',
  'upgrade.closed': 'The upgrade is complete.',
  'upgrade.rolled-back': 'All sites were rolled back.',
  'upgrade.aborted': 'The upgrade was aborted.',

  'site.blocked': 'Action is required at {site} in the stage "{stage}".',
  'site.window-missed': '{site} could not start within its window and will wait for the next one.',
  'site.stage-late': 'The stage "{stage}" is overdue at {site}.',
  'site.stage-escalated': 'The stage "{stage}" at {site} has exceeded its planned time by more than 50%.',
  'site.rollback-called': '{site} is being rolled back.',
  'site.done': '{site} was upgraded and verified.',
  'site.rolled-back': '{site} was rolled back to its previous version and verified.',
  'site.warnedChecks': 'Checks with warnings or accepted findings: {names}',
  'site.version': 'It runs version {version}.',
  'fix.installedSubject': '[{no}] The fix is installed at {site}',
  'fix.installed':
    '{site} now runs version {to}, which includes the fix for your ticket {no}, "{title}". Please try it, and tell us if the problem remains.',
  'fix.removedSubject': '[{no}] The fix was rolled back at {site}',
  'fix.removed':
    '{site} was rolled back from version {to} to {from}, so the fix for your ticket {no}, "{title}", is no longer installed. We will notify you when it is installed again.',
  'outcome.done': '{site} was upgraded to {to}',
  'outcome.rolled-back': '{site} was rolled back to {from}',
  'outcome.postponed': 'The upgrade of {site} ran out of time and is postponed; it runs {from} again',
  'outcome.failed': '{site} needs manual recovery by our engineers',
  'outcome.kept': 'The rollback of {site} was withdrawn: it stays on {to}, and no data was discarded',
  'outcome.offline': '{site} is still offline, and our engineers have been notified',
  'outcome.writers-held':
    'Interfaces and jobs of {site} may still be paused, and our engineers have been notified',
  'outcome.withLoss': '{headline}, and data was discarded',
  'outcome.upgrade': 'Upgrade {no}: version {from} to {to}',
  'outcome.cause':
    '{cause, select, person {Our service team decided to return to the previous version.} window {The upgrade did not finish within the maintenance window.} data {The upgrade changed data in a way that was not planned, so we undid it.} check {The new version did not pass our checks, so we undid the upgrade.} other {The installation could not be completed, so we undid it.}}',
  'outcome.versionUnknown': 'Its current version is not confirmed.',
  'outcome.findings':
    'Our checks noted points that did not stop the upgrade. Ask us for the upgrade report if you want the details.',
  'outcome.unverified':
    'We could not confirm that all data is as it was before. Please check your most recent entries first.',
  'outcome.downtime': 'Total downtime: {minutes} min {seconds} s',
  'outcome.downSince': 'Users have been offline since {at}.',
  'outcome.resendLater':
    'Data that other systems have sent since {from} may not be saved. Please wait to hear from us before you resend it.',
  'outcome.loss': 'The rollback discards changes made from {from} to {to}:',
  'outcome.lossUnknown': 'Not everything could be counted exactly, so the loss may differ.',
  'outcome.copy':
    'A copy of the data as of {at}, before the rollback, was saved. Contact us to recover records from it.',
  'outcome.noCopy':
    'No usable copy of the data from before the rollback is confirmed. Ask us what can be recovered.',
  'site.copies': 'The data that it replaced, with any writes since the upgrade began, is in: {locations}',
  'site.failed': '{site} requires manual recovery.',
  'site.blockedOffline': 'Users of {site} are offline, and action is required in the stage "{stage}".',
  'site.downtime-overdue':
    '{site} is still offline after its announced downtime. It is in the stage "{stage}", and the customer has been told. Let it finish, or roll it back.',
  'site.unreachable-offline':
    '{site} is offline and cannot be reached. It is in the stage "{stage}". Start its agent or restore the connection; the upgrade then continues by itself.',
  'site.copyFailed': 'The safety copy of {site} failed, and its users are offline.',
  'site.copyLate': 'The safety copy of {site} is overdue, and its users are offline.',
  'site.copyWaits':
    'The rollback waits for the copy. If it has failed, fix the cause and retry, or accept the finding to continue without it.',
  'site.copyRestores':
    'Unless the copy is made by {at}, the site is restored without it, as the plan specifies.',
  'site.rollbackHeld': 'The rollback of {site} is held and needs a decision.',
  'site.doneWithFindings': '{site} was upgraded, with warnings or accepted findings.',
  'site.rolledBackWithLoss': '{site} was rolled back, and users’ writes were discarded.\nBackup: {backup}',
  'site.rolledBackUnverified': '{site} was rolled back, but its data is not verified.',
  'upgrade.noticeTitle': 'Upgrade to {version} ({title})',
  'upgrade.closedInPart': 'The upgrade has ended with {done} of {total} sites upgraded.',
  'outcome.lossUncounted': 'Changes made from {from} to {to} may be lost. We could not count them.',
  'slot.postponed': 'The upgrade of {site} has been moved to {at}',
  'slot.retried': 'A new attempt to upgrade {site} is scheduled for {at}',
  'slot.skipped': 'The announced upgrade of {site} will not take place as planned',
  'slot.unchanged':
    'The site stays on version {from}. If the upgrade is rescheduled, we will send you the new time.',
  'slot.nextWindow': 'its next maintenance window',
  'slot.downtime':
    'Work starts no earlier than that. The system will be offline for up to {minutes} minutes, within a maintenance window.',
  'slot.offline': 'Work starts no earlier than that. The system will be offline during the upgrade.',
  'slot.todo':
    'Please ask your users to save their work and sign out beforehand. If the time does not suit you, contact us.',
  'outcome.resend':
    'Data that other systems sent from {from} to {to} may not have been saved, and scheduled jobs may not have run. Please check, and repeat only what is missing.',
  'outcome.checkInterfaces':
    'An interface or scheduled job may no longer work with this version. Please try yours, and tell us if one fails.',
  'outcome.lostRecords': '- Records: at least {count}',
  'outcome.lostFiles': '- Files: {count}',
  'outcome.lossAddedOnly':
    'This affects only what was entered in the new version’s additional fields and functions.',
  'outcome.enterAgain':
    'Please check the work done since the upgrade, and enter what is missing again. The upgrade report has the details.',
  'outcome.copyIncomplete': 'That copy may be incomplete.',
  'outcome.takesLonger': 'The work is taking longer than planned.',
  'outcome.wait': 'Please do not use the system until we tell you that it is ready.',
  'outcome.carryOn': 'You can use the system again.',
  'outcome.nextWindow':
    'We plan to try again in the next maintenance window, when the system will be offline again.',
  'outcome.nextAttempt': 'We will notify you before another attempt.',
  'outcome.byHand': 'Some or all of the steps were done and checked by hand.',
} as const;
