export const scope = {
  'scope.table': 'Source table {table} is neither migrated nor excluded.',
  'scope.table.remedy': 'Add it to `tables`, or to `exclude` with a reason.',
  'scope.columns': 'These source columns are neither migrated nor excluded: {columns}.',
  'scope.columns.remedy': 'Map them in `columns`, or add them to `exclude` with a reason.',
  'scope.sequence': 'Source sequence {sequence} is neither migrated nor excluded.',
  'scope.sequence.remedy':
    'Create it in the target and add it to `sequences`, or add it to `exclude` with a reason.',
  'scope.alsoMigrated': '{name} is excluded, but the plan also migrates it.',
  'scope.alsoMigrated.remedy': 'Remove one of the two entries.',
  'scope.notInSource': '{name} is excluded, but the source has no such object.',
  'scope.notInSource.remedy': 'Correct the name or remove the entry.',
  'scope.sequenceUnpaired': 'No sequence of the target continues source sequence {sequence}.',
  'scope.sequenceUnpaired.remedy':
    'Copy its column unchanged to one that has a sequence, or add the sequence to `exclude` with a reason.',
  'scope.sequenceOwn.reason':
    'The target does not continue these counters. A column’s own sequence starts after the migrated values',
  // Stored in plans of version 2.
  'scope.sequenceUnpaired.reason':
    'The target does not continue these counters. Any that it has start after the migrated values',
  'scope.sequenceMissing': 'Sequence {sequence} must exist in both the source and the target.',
  'scope.sequenceMissing.remedy': 'Create it in the target, or correct the name.',
  'scope.sequenceRights': 'The migration user may not read or set sequence {sequence}.',
  'scope.sequenceRights.remedy': 'Grant SELECT and UPDATE on it in both databases.',
  'scope.hidden':
    'The source user has privileges on single tables only, so other tables and columns may be hidden from it.',
  'scope.hidden.remedy':
    'Grant SELECT on the whole database. For a limited proof instead, add `features: [hidden objects]` to `exclude` with a reason.',
  'scope.accounted': 'Every table, column and sequence of the source is migrated or excluded.',
  'scope.noColumns': 'Tables {from} and {to} have no column of the same name.',
  'scope.noColumns.remedy': 'Map the columns in `columns`.',
  'scope.otherFormula':
    'The target generates {columns} with other results. Correct its formula, or add the source column to `exclude` with a reason.',
  'scope.largeObjects': 'The source has {count} large objects, which are neither migrated nor excluded.',
  'scope.largeObjects.remedy': 'Add `largeObjects: true` to the plan, or to `exclude` with a reason.',
  'scope.limited': 'The objects of the source are migrated or excluded, apart from the limits of this proof.',
  'scope.generated':
    'These generated or identity columns are not compared, and may have other values in the target: {columns}.',
  'scope.generated.remedy': 'Map them in `columns`, or set `version: 2` to pair them by name.',
  'scope.rowHistory': 'Earlier row versions are not migrated: {feature}.',
  'scope.rowHistory.remedy': 'Add `{feature}` to `features` in `exclude` with a reason.',
  'scope.notExported': 'The export holds no values of {feature}.',
  'scope.notExported.remedy': 'Add `{feature}` to `features` in `exclude` with a reason.',
  'scope.extensionTable': 'Data that belongs to an extension is not migrated: {feature}.',
  'scope.extensionTable.remedy': 'Add `{feature}` to `features` in `exclude` with a reason.',
  'scope.unrecognised': 'The source has a feature that Perennial cannot verify: {feature}.',
  'scope.unrecognised.remedy':
    'Check how it affects the data, then add `{feature}` to `features` in `exclude` with a reason.',
  'scope.joinedOnly':
    'Of these joined or lookup tables, only the rows that are referred to are migrated: {tables}.',
  'scope.unlisted':
    'The source user may not see all stored code ({kinds}), so the list of code that is not carried over may be incomplete.',
  'scope.sequenceUnread':
    'The next value of source sequence {sequence} cannot be read, so it is not compared.',
  'scope.sequenceUnread.remedy': 'Grant SELECT on that sequence to the source user.',
  'scope.sequenceStep':
    'Source sequence {sequence} has step {step}, but {target} in the target has step {targetStep}.',
  'scope.sequenceStep.remedy':
    'Set INCREMENT BY {step} in the target, or add the sequence to `exclude` with a reason.',
  'scope.sequenceEqual': 'Both sides continue at {next} with step {step}.',
  'scope.sequenceAhead':
    'The source continues at {next}, and the target later in the same series, at {targetNext} with step {step}.',
  'scope.sequenceDiffers':
    'Sequence {sequence} continues at {next} with step {step} in the source, but at {targetNext} with step {targetStep} in the target.',
  'scope.sequenceDiffers.remedy': 'Check the range and settings of the target’s sequence.',
  'scope.sequencesUnset':
    'Sequences are compared at the cutover, and this run has no such result for some of them.',
  'scope.granted': 'Application role {name} has every privilege that the plan grants.',
  'scope.notGranted': 'Application role {name} lacks {privilege}, which the migration user may not grant.',
  'scope.notGranted.remedy': 'Grant it as the owner of that object, then retry.',
  'scope.grantRefused': 'Failed to grant privileges to application role {name}: {reason}',
  'largeObjects.notPostgres': 'Only a PostgreSQL source has large objects.',
  'largeObjects.notPostgres.remedy': 'Remove `largeObjects` from this plan.',
  'largeObjects.denied': 'The source user may not read every large object.',
  'largeObjects.denied.remedy': 'Make it a member of the roles that own them (see pg_largeobject_metadata).',
  'largeObjects.equal': 'Large objects with the same OID and content on both sides: {count}.',
  'largeObjects.differ': 'Large objects that are missing or differ: {count}, such as OID {ids}.',
  'largeObjects.taken':
    'Large objects whose OID holds other content in the receiving database: {count}, such as OID {ids}.',
  'largeObjects.taken.remedy': 'Move those to other OIDs or delete them with lo_unlink(), then retry.',
  'largeObjects.changedLater':
    'Large objects that were changed or deleted after the cutover, which PostgreSQL keeps no record of: {count}, such as OID {ids}.',
  'largeObjects.refused': 'Failed to read or write a large object: {reason}',
  'scope.rowHistory.reason':
    'Only current rows are migrated, and earlier row versions stay in the old system',
  'scope.extensionTable.reason': 'The table belongs to an extension, and its rows stay in the old system',
  'scope.notExported.reason':
    'The export holds no values of computed columns, which the new system must define again',
  'scope.unqueried': 'No query reads these columns of derived tables, so they are not migrated: {columns}.',
} as const;
