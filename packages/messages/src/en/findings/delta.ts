export const delta = {
  'delta.noKey': 'Changes to "{table}" cannot be captured, because it has no key.',
  'delta.merged': 'Changes to "{table}" cannot be captured, because its rows are merged.',
  'delta.derivedKey':
    'The key of "{to}" depends on more than the key of "{from}", so a changed row cannot be located in the target.',
  'delta.notTimestamp': '"{column}" is {type}, so it cannot tell when a row was changed.',
  'delta.mergedTable': '"{column}" of "{table}" does not reflect changes to "{merged}".',
  'delta.sharedTarget':
    'Deleted rows are found by comparing keys, but "{table}" also receives rows from {others}.',
  'delta.deletesUnseen':
    '{column} does not show rows deleted from "{table}". After the freeze, the keys of both sides are compared and every row is read again.',
  'delta.noIndex': '"{column}" of "{table}" has no index, so every poll for changes scans the whole table.',
  'delta.maybeNoIndex':
    '"{column}" of "{table}" may have no index, in which case every poll for changes scans the whole table.',
  'delta.unavailable':
    'Changes to "{table}" cannot be captured: there is no logical log, and triggers cannot be created.',
  'delta.needsFullRow': '{why} This works only if the log contains the whole row.',
  'delta.files': 'Files have no change log.',
  'delta.joinKey':
    'A change to "{name}" cannot be traced to a row of "{table}", because they are joined on {on}.',
  'delta.lookupLate':
    'A change to "{name}" alone reaches the copied rows of "{table}" only after the freeze.',
  'delta.lookupNever':
    'A change to "{name}" alone does not reach the copied rows of "{table}". The cutover is cancelled if a row differs.',
  'delta.replica': 'The source is a replica, so its triggers do not see changes made on the primary.',
  'delta.noneReread':
    '"{table}" has no change capture. Changes made after the copy are found and written after the freeze.',
  'delta.noneCancels': '"{table}" has no change capture. Any change made after the copy cancels the cutover.',
} as const;
