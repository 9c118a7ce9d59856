export const migration = {
  'migration.state.ready': 'The migration has not started. Start it first.',
  'migration.state.started': 'The migration has already started.',
  'migration.state.over': 'The migration has ended and accepts no more commands.',
  'migration.state.finishing': 'Hypercare is being ended.',
  'migration.state.cuttingOver': 'The cutover is in progress. Until it ends, it can only be aborted.',
  'migration.phase.loaded':
    'The load has begun under the approved plan. Reload the migration with the new plan.',
  'migration.phase.copied': 'All tables are copied, so there is nothing to throttle.',
  'migration.throttle.none': 'No manual throttle is set. The limits of the plan apply.',
  'migration.phase.notGoNoGo':
    'The cutover can begin only in the go/no-go phase, after all earlier phases have passed.',
  'migration.phase.noSignOffDue': 'No trial load is waiting to be sent for signing.',
  'migration.phase.flipped': 'The cutover is done. Roll it back, or finish hypercare.',
  'migration.phase.notFlipped': 'There has been no cutover yet. Abort the migration instead.',
  'migration.approval.missing': 'The approval of this gate is not complete. Have it signed first.',
  'migration.person.executor': 'The executor cannot be the author of the plan or one of its approvers.',
  'migration.checklist.incomplete': 'Confirm each item of the checklist with `--done` and its ID.',
  'migration.blocker.open': 'The migration is blocked. See its list of blockers.',
  'migration.finding.none': 'This table has no such finding that can be accepted as a risk.',
  'migration.risk.unsigned': 'The signature does not cover this finding of this table in this migration.',
  'migration.waive.nobody':
    'Rows cannot be excluded and findings cannot be accepted, because approvals.waive names no policy. Fix the rows, or reload with a plan that names one.',
  'migration.plan.editedMeanwhile':
    'Somebody else has just changed the migration plan. Read it, then repeat your edit.',
  'migration.plan.same':
    'The plan has not changed. To rehearse it again, for example after a database change, reload the migration.',
  'migration.tables.copying': 'Tables are being copied. Wait until copying stops, or abort.',
  'migration.rollback.closed':
    'The reverse window has closed, and the plan names no approval for a late rollback.',
  'migration.issue.known': 'This ticket is already linked to the migration.',
} as const;
