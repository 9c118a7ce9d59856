export const manual = {
  'manual.queryRequired':
    'Give the `query` that the person runs, or an `instruction` that says what to export.',
  'manual.notMeasured':
    'A manual check is not measured. Remove this field, and describe the expected result in the instruction.',
  'manual.undoRequired': 'A manual installation needs an `undo` or a `snapshot`.',
  'manual.replaceBuiltIn':
    'The built-in backup is a script: write `backup`, `restoreCheck`, `snapshot` and the other steps as instructions for a person.',
  'manual.replaceScripts': 'Replace these scripts with instructions for a person: {names}.',
  'manual.targetOr': 'Enter the `target` of the site, or upgrade it by hand. {remedy}',
  'manual.enterConnection':
    'Enter a PostgreSQL or MySQL connection. Live SQL Server is not supported: use `kind: manual`, and a person runs the query.',
  'manual.nobody': 'Nobody has the role {role}, so nobody could do this step.',
  'manual.nobodyAt': 'Nobody at customer {customer} has the role {role}, so nobody could do this step.',
  'manual.grantRole': 'Grant the role to somebody, or name another role.',
  'manual.scratch': 'People cannot work on a scratch copy.',
  'manual.stagingOrWaiver': 'Name a staging site, or set `waived: true`.',
  'manual.noVersion': 'Nothing in this plan reads the installed version.',
  'manual.addVersion': 'Add the step `version`, with an instruction that says where to find it.',
  'manual.noSpace': 'A plan without scripts does not measure free disk space.',
  'manual.noFiles': 'A plan without scripts compares no files and no further databases.',
  'manual.addCheck': 'Have a person check this instead.',
  'manual.noInvariants': 'No data is compared at the sites that have no database connection.',
  'manual.addInvariant': 'Add a manual invariant, such as the stock by lot.',
  'manual.filesUnknown': 'Changes to files are unknown: a manual upgrade does not read them.',
  'manual.copyByHand': 'A person makes the backup before the rollback. Perennial does not test it.',
  'manual.lossUnknown':
    'The loss is unknown, because people do the work. Everything entered since the upgrade may be lost.',
  'manual.passed': 'Reported as passed.',
  'manual.failed': 'Reported as failed.',
  'manual.note': 'Note: {note}',
  'manual.corrected': 'This corrects an earlier report.',
  'manual.uploaded': 'Rows in the uploaded result: {count}.',
  'manual.confirmedFresh':
    'The file is identical to an earlier upload. The person confirmed that it is a new export.',
  'manual.identical':
    'The file has the same bytes as the earlier upload {name}: either the data is unchanged, or it is a copy of that file.',
  'manual.savedAt': 'Backup: {location}',
} as const;
