export const quarantine = {
  'quarantine.overall':
    'The rehearsal quarantined {quarantined} of {read} rows ({percent} %); the plan allows {max} %.',
  'quarantine.overall.remedy':
    'See why with `perennial migrate quarantine list`, then correct the mapping or raise quarantine.maxPercent with `perennial migrate edit-plan`.',
  'quarantine.sheetOrphan': 'It refers to a code that is missing from the other sheet.',
  'quarantine.sheetRow': '{sheet}, row {line} cannot be loaded: {cause}',
  'quarantine.sheets':
    'The rehearsal could not load {quarantined} of the {read} rows of the sheets, which is more than the plan allows.',
  'quarantine.sheets.remedy':
    'Correct the sheets, then select “Reload” on the migration’s page. Its Quarantine tab lists all these rows.',
  'quarantine.table':
    'The rehearsal quarantined {quarantined} of {read} rows of this table ({percent} %); the plan allows {max} %.',
  'quarantine.table.remedy':
    'See why with `perennial migrate quarantine list`, then correct the mapping or set a limit in quarantine.tables with `perennial migrate edit-plan`.',
  'quarantine.unknownTable': 'The plan has no table named "{table}".',
  'quarantine.unknownTable.remedy': 'Use the name that the table has under `tables`.',
} as const;
