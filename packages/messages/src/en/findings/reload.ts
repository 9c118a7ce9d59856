export const reload = {
  'reload.changed':
    'Rows of {tables} were changed, added or deleted after the earlier load, so it was not replaced.',
  'reload.changed.remedy': 'Undo those changes in the new system, then retry.',
  'reload.referred': 'Rows of {tables} refer to the earlier load, so it was not replaced.',
  'reload.referred.remedy': 'Remove those rows in the new system, then retry.',
  'reload.inService': 'The earlier load of {tables} is in service and cannot be replaced.',
  'reload.notDeleted': 'A trigger or rule kept the earlier rows of {tables} from being deleted.',
  'reload.notDeleted.remedy': 'Disable it, then retry.',
  'reload.refused': 'The target refused to remove the earlier load: {reason}.',
  'reload.refused.remedy': 'Remove the cause, then retry.',
  'reload.repeated':
    'Table {table} would hold data twice. Rows that equal those of run {no} apart from their ids: {rows}.',
  'reload.repeated.remedy':
    'Abort this run and reload {no}, or accept the risk if they are different records.',
  'reload.filesDiffer': 'Source files were changed, added or removed after the run began: {files}.',
  'reload.approvalVoid':
    '{why} Approvals do not cover them. Reload {no} to use them, or restore the files and retry.',
  'reload.sourceChanged':
    'The source has changed since it was loaded, in {tables}. Reload {no} to include the changes, or revert them and retry.',
  'reload.sourceGone':
    'The source could not be read at the sign-off. The proof holds as of {time}, and does not cover later entries in the old system.',
  'reload.rowsDiffer': 'Rows of {table} were changed, added or deleted after the load.',
  'reload.notAsSigned': '{why} The reconciliation does not cover this.',
  'reload.notAsSigned.remedy':
    'Revert the changes and retry, or accept the risk if users have begun to work in the new system.',
  'plan.oldVersion': 'A plan of version {version} cannot begin a migration or a reload.',
  'plan.oldVersion.remedy': 'Set `version: 3`, and run `perennial migrate validate`.',
  'reload.parentMissing': '{column} refers to the old key {key}, which {parent} has not loaded.',
  'reload.notLoaded':
    '{table} is not loaded yet, and the rows of a rehearsal cannot be fixed or retried. Correct the source or the plan, then reload the migration.',
  'reload.replaced': '{no} was already reloaded as {by}. Reload that migration instead.',
  'reload.proveSuccessor':
    '{no} was reloaded as {by}, so its rows can no longer be measured. Prove {by} instead.',
  'reload.otherTarget':
    'A reload writes to the same target as {no}. For another target, start a new migration.',
  'reload.setByReload': 'Only a reload sets `replaces`. Remove it, or reload the earlier migration.',
} as const;
