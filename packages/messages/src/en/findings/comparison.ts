export const comparison = {
  'comparison.object':
    '{type, select, table {Table} column {Column} key {Key} trigger {Trigger} view {View} routine {Routine} event {Event} grant {The grant on} counter {Counter} other {The {type}}} {name}',
  'comparison.rows':
    'Rows in {table}: {added} added, {changed} changed, {deleted} deleted. The row count went from {before} to {now}.',
  'comparison.rowsAtLeast':
    'Rows in {table}: at least {added} added, {changed} changed and {deleted} deleted. The row count went from {before} to {now}.',
  'comparison.added': '{object} was created.',
  'comparison.changed': '{object} was changed.',
  'comparison.removed': '{object} was dropped.',
  'comparison.broken': '{object} no longer runs.',
  'comparison.stale': '{object} still uses {names}, which the upgrade removed.',
  'comparison.maybeStale': '{object} may still use {names}, which the upgrade removed.',
  'comparison.stalePrograms':
    'Triggers, routines or events that may use a removed table or column: {count}. Check them manually.',
  'comparison.programsNotRun': 'Triggers, routines and events were not run.',
  'comparison.filled': 'All values in the new columns of {table} ({columns}), in up to {now} rows.',
  'comparison.relinked': 'Links that now have another target: {names}. A restore points them back.',
  'comparison.kept':
    'Not restored: added or changed files behind a link that is not in `cover.links` stay as they are ({count}: {names}).',
  'comparison.lowered': '{object} went back, so it would issue numbers again.',
  'comparison.own': 'Only this customer has it. To allow this, add `{name}` to `mayChange.objects`.',
  'comparison.onlyDeclared': 'Only declared data differs.',
  'comparison.onlyColumns':
    'Only the values in {columns} are lost. The rows stay, so do not enter them again.',
  'comparison.asDeclared': 'Only declared data differs. Changed files: {files}.',
  'comparison.moreObjects': 'Further changed objects: {count}.',
  'comparison.volatileLost': 'The plan calls this table volatile.',
  'comparison.databasesRead': 'Databases read: {names}.',
  'comparison.objectsRead': 'Definitions of tables, keys and other objects read: {count}.',
  'comparison.hidden': 'Part of the schema is unknown, because the account lacks these privileges: {names}.',
  'comparison.grantsHidden':
    'Grants were not compared, because the account lacks SELECT on the database mysql.',
  'comparison.oldMethod':
    'The first reading was made by an older agent or release. The schema, further databases and single rows were not compared, and MySQL’s FLOAT values only to six digits.',
  'comparison.otherMethod': 'The site agent is older than the one that made the earlier reading. Update it.',
  'comparison.schemaFailed': 'Changes to the schema are unknown, because reading it failed: {detail}',
  'comparison.listingFailed': 'Rows could not be counted at the site: {detail}',
  'comparison.uncounted':
    'Only the row counts of these tables were checked, so other rows may have been changed or deleted: {names}.',
  'comparison.unrehearsed':
    'No rehearsal or declaration covers the schema. It was checked only for broken views and the customer’s own objects.',
  'comparison.rounded':
    'The snapshot rounded FLOAT values in {table} ({columns}). Plans with the current built-in snapshot restore them exactly.',
  'comparison.accessDiffers':
    'These grants or event states are not as they were before the upgrade. Check them manually.',
  'comparison.reworded':
    'These restored definitions read differently. The server may only have rewritten them; check them manually.',
  'comparison.untouched':
    'The upgrade changed {changed} of the site’s databases, and left {untouched} untouched. Check that the migration runs for each.',
  'comparison.leftBehind':
    'These account sets still have the old schema: {names}. Set the product’s migration to run for each database, or exclude them.',
  'comparison.droppedColumns': 'The rehearsal deleted these columns with their data: {names}.',
  'comparison.untouchedNames': 'Unchanged databases: {names}.',
  'comparison.copyUnchanged':
    'The migration changed nothing in the scratch copy. Check that it connects to DATABASE_URL, and not to production.',
  'comparison.productionChanged':
    'Production’s schema changed during the rehearsal, and was not restored. Check production now: the copy’s scripts may have connected to it.',
  'comparison.productionUnknown':
    'Whether production’s schema changed during the rehearsal is unknown: {detail}',
  'comparison.draft.tables':
    'By signing, you allow emptying or dropping these tables, as in the rehearsal: {names}.',
  'comparison.draft.columns':
    'By signing, you allow adding or dropping these columns, as in the rehearsal: {names}.',
  'comparison.draft.files': 'By signing, you allow changing these files, as in the rehearsal: {names}.',
  'comparison.draft.rowsAdded':
    'By signing, you allow creating or adding rows to these tables, as in the rehearsal: {names}.',
  'comparison.draft.rowsChanged':
    'By signing, you allow changing values in these columns, as in the rehearsal: {names}.',
  'comparison.draft.rowsDeleted':
    'By signing, you allow deleting up to 90% of the rows of these tables, as in the rehearsal: {names}.',
  'comparison.draft.deletionLimit':
    'By signing, you allow deleting up to {rows} rows of {table}, or {percent}% of its rows if that is more.',
  'comparison.overLimit':
    'The signed limit for deletions from {table} is {rows} rows or {percent}%. To allow more, name the table in the plan’s mayChange.rowsDeleted.',
  'comparison.draft.rowsReplaced':
    'By signing, you allow replacing the rows of these tables, as in the rehearsal: {names}.',
  'comparison.draft.definitions':
    'By signing, you allow creating or changing these objects, as in the rehearsal: {names}.',
  'comparison.draft.objects':
    'By signing, you allow dropping or resetting these objects, as in the rehearsal: {names}.',
} as const;
