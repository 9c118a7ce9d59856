export const accounting = {
  'accounting.nothing': 'This total finds no value on either side, so it shows nothing.',
  'accounting.emptyTotal': 'The total "{id}" found no value on either side.',
  'accounting.explained': 'Old total {source}, new total {target}; nothing is unexplained.',
  'accounting.computed':
    'Old total {source}, new total {target}. A difference of {rest} comes from a formula or query that could not be checked separately.',
  'accounting.unexplained':
    'The total of {name} is {source} in the source and {target} in the target. A difference of {rest} is unexplained.',
  'accounting.dropped': 'The join of "{entry}" drops {count} of the {rows} rows of {table}.',
  'accounting.repeated': 'The join of "{entry}" counts {count} of the {rows} rows of {table} more than once.',
  'accounting.joinFault': '{why} Correct the join, or give the reason in the entry’s allow.{setting}.',
  'accounting.untraced':
    'The rows of {table} could not be traced into "{entry}", and no total from that table alone confirms them. Rows may be missing or counted twice.',
  'accounting.totalSource':
    'The total "{id}" has a column as its target, so its source must be the sum of a whole table.',
  'accounting.totalSource.remedy': 'Give a table in from, leave groupBy empty, and name one column in sum.',
  'accounting.totalTarget':
    'The total "{id}" needs an entry "{table}" whose target has the numeric column {column}.',
  'accounting.totalTarget.remedy': 'Correct the names, or remove the total.',
  'accounting.absent':
    'The rows behind the query "{name}" were not accounted for. Rows may be missing or counted twice.',
} as const;
