export const run = {
  'run.paused': 'The run is already paused.',
  'run.notPaused': 'The run is not paused.',
  'run.aborting': 'The run is being aborted. If a step failed, use retry.',
  'run.rollingBack': 'A rollback is in progress. If a step failed, use retry.',
  'run.personRequired': 'A person must do this. Sign in, or use a personal API key.',
  'run.noSuchBlocker': 'The run has no such blocker. See its list of blockers.',
  'run.refusedBecause': '{refusal} ({detail})',
  'run.stepUnfinished': 'The step {migrationStep} did not finish.',
  'run.timedOut': 'The step reported no result within its time limit.',
  'run.timedOutAfter': 'The step reported no result within its time limit. The last error was: {failure}',
  'run.stepSilent': 'The step {migrationStep} is {verdict} and reported no details.',
  'run.aborted': 'The migration was aborted: {reason}',
  'run.interrupted':
    'Its workflow was lost and has been restarted from the stored record. Retry to continue, or abort.',
  'run.interruptedLive':
    'Its workflow was lost and has been restarted. Users are on the new system. Retry to continue reverse replication, or roll back.',
  'run.interruptedSwitched':
    'Its workflow was lost after users were switched to the new system. Retry to run the smoke checks, or abort to switch them back.',
  'run.workflowLost': 'Its workflow was lost.',
  'run.cancelledInTemporal': 'Cancelled in Temporal.',
  'run.approvalLapsed': 'Its approval is {approvalState}.',
  'run.cutoverCancelled': 'The cutover was cancelled ({why}). Retry to request a new approval.',
  'run.freezeDeadline': 'The freeze has reached its deadline.',
  'run.reconciliationEnded':
    'The customer did not accept the reconciliation {no}. Reload with corrected data, retry to ask again, or abort to remove the load.',
  'run.approvalEnded': 'Approval {no} is {approvalState}. Retry to request a new one.',
  'run.approvalNotOpened': 'Failed to open approval {no}: {detail}',
  'run.rollbackCancelled': 'The rollback was cancelled ({why}). Request it again.',
  'run.workflowSilent': 'Its workflow ended without a result.',
  'run.noTables': 'The plan has no tables.',
  'run.tooManyTables': 'The plan has {count} tables, but a migration takes at most {max}.',
  'run.duplicateTable': 'The plan names a table twice.',
  'run.restored':
    '{no} was restored from a backup. Check the real state of the site, then confirm it: perennial {command} resume {no} --note "what you found"',
  'run.stepOfTable': '{migrationStep} of {table}',
  'run.stepName': '{migrationStep}',
} as const;
