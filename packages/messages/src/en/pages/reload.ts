export const reload = {
  'reload': 'Reload',
  'aboutRehearsal': 'Rehearses again with the current source data. Open approvals become void.',
  'aboutLoad':
    'Opens a new migration. Once approved, it saves and replaces the loaded rows and keeps their ids. It uses no further entitlement.',
  'replaces': 'Replaces {no}',
  'replacedBy': 'Reloaded as {no}',
  'changes': 'Changes from the earlier load',
  'rehearsedChanges': 'Changes from the earlier load, as rehearsed',
  'table': 'Table',
  'added': 'Added',
  'changed': 'Changed',
  'removed': 'Removed',
  'unchanged': 'Unchanged',
  'files': 'Source files',
  'file': 'File',
  'bytes': 'Bytes',
} as const;
