export const upgrade = {
  'upgrade.state.ready': 'The upgrade has not started. Start it first.',
  'upgrade.state.started': 'The upgrade has already started.',
  'upgrade.state.over': 'The upgrade has ended. It can only be rolled back.',
  'upgrade.notice.running': "No site can start before the customers' notice period ends.",
  'upgrade.rollout.notBegun': 'No wave has started yet. Abort the upgrade instead.',
  'upgrade.wave.none': 'This wave does not exist or has not started.',
  'upgrade.scratch.exists':
    'The scratch copy is in use. Wait for the rehearsal to end or skip its site, then change the plan.',
  'upgrade.wave.running': 'A wave is in progress. Pause the upgrade, and wait until its sites stop.',
  'upgrade.finding.none': 'There is no such finding to accept. See the list of blockers.',
  'upgrade.plan.editedMeanwhile':
    'Somebody else has just changed the upgrade plan. Read it, then repeat your edit.',
  'upgrade.plan.same': 'The plan has not changed.',
  'upgrade.site.planned': 'The wave of this site has not started yet.',
  'upgrade.site.done': 'The site is on the new version. Roll it back instead.',
  'upgrade.site.skipped': 'The site is already skipped.',
  'upgrade.site.rolledBack': 'The site is already on its old version. Use retry to upgrade it again.',
  'upgrade.site.rollingBack': 'The site is being rolled back.',
  'upgrade.site.untouched': 'Nothing has been changed at the site yet. Skip it instead.',
  'upgrade.site.down': 'The downtime of the site has begun. Roll it back instead.',
  'upgrade.site.soaking': 'Users are already on the new version. Roll the site back instead.',
  'upgrade.site.over': 'The upgrade of this site has ended. Use retry to run it again.',
  'upgrade.plan.unsigned':
    'The current plan is not signed. Have it signed (`perennial upgrade show` names the approval), then retry.',
  'upgrade.plan.leftOut':
    'The plan no longer includes this site. Add it with `perennial upgrade replan`, or open another upgrade.',
  'upgrade.site.noticeRunning': 'The notice period of the new plan has not ended. Retry after it has.',
  'upgrade.site.noBlocker': 'This site has no blocker.',
  'upgrade.window.past': 'The window must end in the future, and within seven days.',
  'upgrade.waveLost':
    'The wave’s workflow was lost. Check its sites, then retry to continue, or abort the upgrade.',
  'upgrade.noPilotYet': 'No pilot site has been upgraded yet, so the later waves are waiting.',
  'upgrade.noFailedSite':
    'No site is ready to be retried. Wait for the pilot, retry a single site, or go on without it by accepting the finding {finding}.',
  'upgrade.waveRolledBack':
    'The wave was rolled back. Retry its sites, go on without them, or abort the upgrade.',
  'upgrade.noticeEnds': 'it ends at {time}',
  'upgrade.noSiteLeft': 'No site is left to upgrade.',
  'upgrade.retryApproval': '{why} Retry to request a new one.',
  'upgrade.rehearsalSilent': 'The rehearsal ended without a result.',
  'upgrade.tooManyFailures': 'Too many sites of the wave have failed.',
  'upgrade.task.closed':
    'This step was already reported, or is no longer needed, so your report was not recorded. If you have changed something, tell the engineer in charge.',
  'upgrade.task.role': 'This step is for another role. A lead can only report it as failed.',
  'upgrade.task.open':
    'A person may still be working at the site. Wait for their report, or have a lead report the step as failed.',
  'upgrade.site.rehearsal': 'The rehearsal site cannot be postponed. Pause the upgrade instead.',
  'upgrade.site.postponed':
    'The customer was told a later start. Postpone the site to an earlier time first.',
  'upgrade.laterWaveStopped':
    'The wave "{wave}" has stopped since this site was postponed. Check its failures, then retry or skip this site.',
  'upgrade.site.mayHaveRun':
    'An installation or migration may already have changed data at this site. Roll the site back first. If you have restored it by hand, retry with --run-again.',
} as const;
