export const data = {
  'data.lostRows':
    'Rows inserted or updated in {table}: {written}. The row count went from {before} to {now}.',
  'data.lostUncounted':
    'Rows changed in {table}: at least {least}; the exact number is unknown. The row count went from {before} to {now}.',
  'data.moreTables': 'Further changed tables: {count}.',
  'data.files': 'Files: {added} added, {changed} changed, {removed} removed ({paths}).',
  'data.noLoss': 'Users have written nothing that the rollback discards.',
  'data.noConnection': 'Changes to tables are unknown: the site has no database connection.',
  'data.noFolders': 'Changes to files are unknown: the plan has no `data.folders`.',
  'data.noEarlier': 'Changes to tables and files are unknown: there is no earlier reading to compare with.',
  'data.includesUpgrade':
    'The upgrade did not finish, so these changes include its own. Whether users made any of them is unknown.',
  'data.neverOffline':
    'Writes during the upgrade are unknown: the plan has no `drain` or `stop`, so users were never offline.',
  'data.tablesFailed': 'Changes to tables are unknown, because reading them failed: {detail}',
  'data.filesFailed': 'Changes to files are unknown, because listing them failed: {detail}',
  'data.unreadable': 'Changes to table {table} are unknown: {detail}',
  'data.tablesRead': 'Tables read: {tables}. Rows read: {rows}.',
  'data.filesRead': 'Files read: {files}.',
  'data.volatile': 'Not compared, as the plan says: {names}.',
  'data.equal': 'The data that was read equals the data before the upgrade.',
  'data.unchanged': 'The data that was read is unchanged.',
  // Stored evidence still has this code, and `data.draft`.
  'data.asDeclared': 'Only declared tables and files differ ({count}).',
  'data.notRestored': 'The restored data differs from the snapshot.',
  'data.undeclared': 'Data changed that `mayChange` does not declare.',
  'data.rehearsed': 'The rehearsal changed this data.',
  'data.created': 'Table {table} was created, with a row count of {now}.',
  'data.droppedUnread': 'Table {table} was dropped, and its rows were not counted.',
  'data.dropped': 'Table {table} was dropped, with a row count of {before}.',
  'data.rows': 'Table {table} has other rows. Its row count went from {before} to {now}.',
  'data.columns': 'Table {table} differs in these columns: {columns}.',
  'copy.removed': 'This copy no longer exists: it was removed after the site’s retention period.',
  'copy.removedWithConsent':
    'This copy no longer exists: the customer’s owner agreed to its removal in {approval}.',
  'copy.beingRemoved': 'This copy may no longer exist: its removal has begun.',
  'copy.impossible':
    'No safety copy was possible: running the step {step} again might overwrite the backup from before the upgrade.',
  'copy.makeManually':
    'Save the site’s data manually, then accept this finding and name the location. Running the step {step} again might overwrite the backup from before the upgrade.',
  'copy.willPause':
    'The step {step} cannot make a safety copy. Once users are offline, the rollback waits until an engineer has saved the data manually.',
  'step.startFailed': 'The start command failed.',
  'copy.undecided':
    'A rollback could save no safety copy, because the step {step} may overwrite its earlier backup. Let it write to a new file each time and print `backup=FILE`. Or accept this for the site: a rollback then waits until an engineer has saved the data.',
  'copy.samePlace':
    'The safety copy was written to the location of the backup. Check that backup before you continue: {location}',
  'copy.notLoaded': 'The test restore of the safety copy failed: {detail}',
  'copy.notReady': 'Fix this first, or the safety copy may fail: {detail}',
  'copy.brokenView': 'The view {view} is broken. The safety copy holds only its definition.',
  'copy.notRehearsed':
    'The rehearsal made no safety copy. A rollback would replace a site’s data without saving it first.',
  'copy.notRehearsedRemedy':
    'Use the built-in backup, or make the backup step write to a new place each time and set safetyCopy.rerunBackup.',
  'data.backupUnnamed': 'The step {step} did not print the location of its backup.',
  'data.draft':
    'The release has no `mayChange`. By signing, you allow the changes seen in the rehearsal: {names}.',
  'data.draftRemedy': 'Check that each of them is intended.',
  'data.rehearsalWarning': 'The rehearsal’s step {step} reported: {detail}',
  'data.rehearsalRemedy': 'Read its output with `perennial upgrade show {no} --site {site} --output`.',
  'data.noDrain':
    'The plan never takes users offline, so even an automatic restore of the snapshot waits for signatures.',
  'data.noDrainRemedy': 'Add `drain` or `stop` to the recipe.',
  'data.discarded': '{reason} (Users’ writes were discarded. Backup: {backup})',
  'data.noArtefacts': 'These steps read a file of the release, but the release lists none: {steps}.',
  'data.noArtefactsRemedy':
    'List the file under `artefacts`, add the release again with a reason, and upload the file.',
  'data.notUploaded': 'These artefacts are not uploaded, so they will not be delivered or checked: {names}.',
  'data.notUploadedRemedy': 'Run `perennial release upload`, or let a step fetch and check them.',
  'data.delivered': 'The artefacts are at the site and have the release’s hashes: {names}.',
  'data.notDelivered': 'The artefact {name} could not be delivered: {detail}',
  'data.wrongHash': 'The delivered file does not have the release’s hash.',
  'data.notKept': 'The backup could not be copied to a place of its own: {detail}',
  'data.backupAt': 'The discarded data is in this backup: {backup}',
  'data.rehearsalUnproven': 'In the rehearsal, data could not be compared, or differed unexpectedly.',
  'data.uncounted':
    'The loss is unknown: the snapshot was restored without counting or saving users’ writes.',
  'copy.holdsChanges':
    'The copy holds these changes from the downtime, by the upgrade or by another writer. Restoring the snapshot discards them:',
  'copy.notCounted': 'Not all changes could be counted in time. Compare the copy with the snapshot.',
} as const;
