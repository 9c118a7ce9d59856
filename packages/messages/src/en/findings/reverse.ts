export const reverse = {
  'reverse.stalled':
    'Reverse replication of table {table} is stalled; its writes are kept and retried. Cause: {reason}',
  'reverse.unfit':
    '{table}.{column} in row {key} cannot be copied to the old system: it is a zero date, a time outside one day, or text with a NUL character.',
  'reverse.unfit.remedy': 'Correct such values in the new system.',
  'reverse.unmigrated':
    'New entries would stay in the new system, because the plan does not migrate these tables or columns ({count}): {list}.',
  'reverse.unmigrated.remedy':
    'Have a lead or QA accept this as a risk, and enter what is still needed in the old system.',
  'reverse.uncaptured':
    'Writes to target table {table} are not captured for reverse replication: its capture trigger is missing or disabled.',
  'reverse.uncaptured.remedy':
    'Enable the trigger again. A rollback compares the table and reports the rows that were missed.',
  'reverse.files': 'Changes cannot be written back to files.',
  'reverse.noKey': 'Its rows have no key.',
  'reverse.joined': 'Its rows were joined from several tables.',
  'reverse.merged': 'Several source rows were merged into one, so the original row is unknown.',
  'reverse.sharedTarget': 'It also receives rows from {table}, and nothing distinguishes them.',
  'reverse.noSourceKey': 'Nothing in {to} identifies the original row of {from}.',
  'reverse.lookup':
    'The table {table} is in the source, and the reverse mapping cannot look values up there.',
  'reverse.notWritten': 'The plan does not write the column {table}.{column}.',
  'reverse.keyMissing':
    'Writes to "{to}" cannot be replicated back: nothing in it identifies the original row of "{from}".',
  'reverse.columnUnmapped':
    'A change to "{to}.{column}" cannot be replicated back, because "{from}" has no matching column. Such a row is held and listed.',
  'reverse.splitLacksKey': '"{into}" does not contain the key of "{table}".',
  'reverse.splitNoColumn': 'The source has no column for the joined text.',
  'reverse.split': 'The rows of "{into}" cannot be joined back together. {why}',
  'reverse.requiredColumns':
    'New rows of "{to}" cannot be replicated back: "{from}" requires {columns}, and the plan gives no value.',
  'reverse.newColumns':
    'The source has no column for {columns}. Values written there stay in the target only.',
  'reverse.impossible': 'Writes to "{table}" cannot be replicated back. {why}',
} as const;
