export const accounting = {
  'accounting.nothing': 'This total finds no value on either side, so it shows nothing.',
  'accounting.emptyTotal': 'The total "{id}" found no value on either side.',
  'accounting.explained': 'Old total {source}, new total {target}; nothing is unexplained.',
  'accounting.computed':
    'Old total {source}, new total {target}. A difference of {rest} comes from a formula or query that could not be checked separately.',
  'accounting.unexplained':
    'The total of {name} is {source} in the source and {target} in the target. A difference of {rest} is unexplained.',
  'accounting.dropped': 'The join of "{entry}" drops {count} of the {rows} rows of {table}.',
  'accounting.repeated':
    'A join or an overlapping filter of "{entry}" counts {count} of the {rows} rows of {table} more than once.',
  'accounting.joinFault': '{why} Correct the condition, or give the reason in the entry’s allow.{setting}.',
  'accounting.untraced':
    'The rows of {table} could not be traced into "{entry}", and no total from that table alone confirms them. Rows may be missing or counted twice.',
  'accounting.untracedRest':
    'Old total {source}, new total {target}. A difference of {rest} could not be traced.',
  'accounting.lookup.dropped':
    'No row of "{entry}" looks up {count} of the {rows} rows of {table}, so their amounts are lost ({keys}).',
  'accounting.lookup.repeated':
    '"{entry}" looks up {count} of the {rows} rows of {table} more than once, which multiplies their amounts ({keys}).',
  'accounting.droppedFromSheet':
    '{sheet}, row {lines}: {keys} belongs to no row of "{entry}" and would be lost. Unmatched codes: {count}.',
  'accounting.droppedFromSheet.remedy': 'Correct the code or add the missing record, and reload.',
  'accounting.lookupFault':
    '{why} Correct the data or the key, or give the reason in the entry’s allow.{setting}.',
  'accounting.crossed': '"{entry}" writes amounts into fields of another meaning: {pairs}.',
  'accounting.crossed.remedy': 'Correct the mapping, or give the reason in the entry’s allow.crossed.',
  'accounting.totalError': 'The total "{id}" could not be measured. {why}',
  'accounting.unconfirmed': 'No total confirms {count} of the quantities and amounts: {list}.',
  'accounting.unconfirmedTotal':
    '{into} is not confirmed: its total is {target}, and that of {name} is {source}.',
  'accounting.forgotten': '{count} of the quantities and amounts are neither migrated nor excluded: {list}.',
  'accounting.opaqueView':
    '{name} is not confirmed, because the view {view} could not be traced to its tables.',
  'accounting.viewFilter':
    'The view {view} changes the total of {name} by {amount} with a filter that the plan does not state.',
  'accounting.nullFilter':
    'The total of {name} changes by {amount}, because a filter is NULL for some rows and leaves them out.',
  'accounting.mergedAway':
    'The total of {name} changes by {amount}, because merged rows count once. The plan sets no onMerge for it.',
  'accounting.totalSource':
    'The total "{id}" has a column as its target, so its source must be the sum of a whole table.',
  'accounting.totalSource.remedy': 'Give a table in from, leave groupBy empty, and name one column in sum.',
  'accounting.totalTarget':
    'The total "{id}" needs an entry "{table}" whose target has the numeric column {column}.',
  'accounting.totalTarget.remedy': 'Correct the names, or remove the total.',
  'accounting.absent':
    'The rows behind the query "{name}" were not accounted for. Rows may be missing or counted twice.',
  'accounting.earlierReads':
    'This run began before an update. In these tables, filters and queries may have run in UTC, floats may have other decimals, and lookups may have missed keys that differ in case: {tables}.',
  'accounting.rounded':
    '{count} values of {table}.{column} were rounded, which the plan does not declare with lossy.',
  'accounting.disagreed':
    '{count} rows of "{table}" were merged into a row with other values, and their own are lost. To allow that, set onMerge to first.',
  'values.rounds':
    'Multiplying by {factor} gives more than {scale} decimals. Raise scale, or allow the rounding with lossy.',
  'values.mergeConflict':
    'An earlier row with the same key has another {column}. Correct the data, or set the column’s onMerge to sum or first.',
  'values.onMerge':
    'The column {column} has onMerge, which needs mergeOn in its entry, and for sum a numeric column outside the key.',
  'values.onMerge.remedy': 'Add mergeOn, or remove onMerge.',
  'values.warning': 'The source warned about a value, so the result may be wrong: {detail}',
  'values.unknownZone':
    'The MySQL server does not know the time zone {timeZone}. Load its time zone tables, or correct source.timeZone.',
  'values.paths': '{count} values of {column} are paths of files. The files themselves are not migrated.',
  'values.freeSequences':
    'These sequences of the target are not moved, so they may issue numbers that were migrated: {names}.',
  'values.freeSequences.remedy':
    'If the application fills a migrated column from one, pair them in targetSequences.',
  'values.targetSequence':
    'The sequence {name} must exist in the target, the user must be allowed to read and set it, and {table}.{column} must be a numeric column there.',
  'values.targetSequence.remedy': 'Correct the names, or grant SELECT and UPDATE on the sequence.',
  'accounting.parts': 'The table is divided between {count} entries, whose totals are added up.',
  'accounting.live':
    'Old total {source}, new total {target}. The source is in use; a difference of {rest} must be gone inside the freeze.',
} as const;
