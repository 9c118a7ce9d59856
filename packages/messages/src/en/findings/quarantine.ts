export const quarantine = {
  'quarantine.overall':
    'The rehearsal quarantined {quarantined} of {read} rows ({percent} %); the plan allows {max} %.',
  'quarantine.overall.remedy':
    'See why with `perennial migrate quarantine list`, then correct the mapping or raise quarantine.maxPercent with `perennial migrate edit-plan`.',
  'quarantine.table':
    'The rehearsal quarantined {quarantined} of {read} rows of this table ({percent} %); the plan allows {max} %.',
  'quarantine.table.remedy':
    'See why with `perennial migrate quarantine list`, then correct the mapping or set a limit in quarantine.tables with `perennial migrate edit-plan`.',
  'quarantine.unknownTable': 'The plan has no table named "{table}".',
  'quarantine.unknownTable.remedy': 'Use the name that the table has under `tables`.',
} as const;
