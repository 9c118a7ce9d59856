export const migration = {
  'migration.numberFormat': 'Use a migration number, such as M-1001.',
  'migration.notFound': 'Migration {no} does not exist.',
  'migration.throttleFields':
    "Give `lanes`, `rowsPerSecond` or both. To return to the plan's limits, give only `off: true`.",
  'migration.checklistFormat': "List the completed items of the plan's checklist, or [] if it has none.",
  'migration.otherSite': 'This migration is for site {site}. Open another one for {other}.',
  'migration.notConfigured': 'Migrations are not configured on this installation.',
  'migration.valuesRequired': 'Give at least one column and its corrected value.',
  'migration.rowNotFound': 'Migration {no} has no quarantined row {row}.',
  'migration.rowResolved': 'The row {row} was already fixed or excluded.',
  'migration.noSuchRehearsal':
    'Migration {no} has had only {count, plural, one {# rehearsal} other {# rehearsals}}.',
  'migration.sourceOrTarget': 'Give either `source` or `target`, as in a plan.',
  'migration.jobWithoutResult': 'The job {id} ended without a result.',
  'migration.duringFreeze':
    'Site {site} is under the change freeze {name} until {until}. Start the cutover after that, or change the freeze.',
  'migration.outsideWindow':
    'Site {site} cannot be stopped at {time}. Start the cutover at {earliest} or later, for the window that opens at {opens}.',
  'migration.noWindow':
    'Site {site} has no maintenance window that is long enough. Agree on one, and enter it as `maintenance` of the site.',
  'migration.approvalPending':
    'Approval {no} is waiting for signatures ({seats}). Once it is signed (`perennial approve {no}`), send the same request again.',
  'migration.approvalRequested':
    'Approval {no} has been requested ({seats}). Once it is signed (`perennial approve {no}`), send the same request again.',
  'migration.draftOtherSchemas':
    'This schema has no tables that the user can see. There are tables in: {schemas}.',
  'migration.noSourceTable': 'The source has no table {table}.',
  'migration.draftEmptySource': 'The source has no tables or files that its user can read.',
  'migration.draftEmptyTarget':
    'The target has no tables that its user can see. Create them, or let the migration create them.',
  'migration.draftUnmatched': 'The pattern "{pattern}" matches no table of the source.',
  'migration.draftNothingLeft': 'These patterns leave no table to migrate.',
  'upload.notFound': 'Upload {upload} does not exist.',
  'upload.name': 'must have up to 63 letters, digits, dots, hyphens and underscores',
  'upload.fileName': 'must be a file name of up to 200 bytes, without a folder or a leading dot',
  'upload.replaced': 'The file was replaced or removed during this upload. Upload it again.',
  'upload.tooMany': 'A vendor can keep {limit} uploaded files. Remove an upload first.',
  'migration.noReconciliation':
    'Migration {no} has no such reconciliation. The first one is made by its rehearsal.',
} as const;
