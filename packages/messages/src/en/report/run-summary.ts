export const runSummary = {
  'impact': 'Impact, as the vendor describes it: {text}',
  'rollback': 'Rollback plan: {text}',
  'riskClass': 'Risk class: {name}.',
  'startWithin': 'The vendor may start within {days} days of the approval.',
  'accepted':
    '{count, plural, one {# finding was} other {# findings were}} accepted as a risk instead of being fixed.',
  'sites': '{first} and others ({count} sites)',
  'fix.title': 'Fix for {no}: {title}',
  'fix.request': 'You allow this fix to be applied to {module} at {site}.',
  'fix.again': 'This is attempt {attempt}; the earlier ones did not settle the ticket.',
  'fix.automatic': 'A prepared step rolls the fix back if it fails.',
  'fix.noRollback': 'There is no rollback plan.',
  'fix.unchecked': 'The fix is verified only after it is applied.',
  'fix.refusal': 'The fix is not applied. The ticket stays open for another proposal.',
  'change.title': 'Change {no}: {title}',
  'change.request': 'You allow this change at {sites}.',
  'change.repeatable': 'It may be repeated in the same way for a year, with only a lead’s signature.',
  'change.repeat': 'It repeats the approved change {model}.',
  'change.evidence':
    '{count, plural, =0 {No test evidence is attached.} one {The # test record comes from the vendor, and was not verified.} other {The # test records come from the vendor, and were not verified.}}',
  'change.refusal': 'The change is not made.',
  'load.title': 'Load the data of {site} into the new system ({no})',
  'load.request': 'You allow the vendor to copy the old system’s data into the new system.',
  'load.only': 'The migration ends after the load. Later entries in the old system are not copied.',
  'load.thenCutover': 'You keep working in the old system. The cutover needs a separate approval.',
  'load.time': 'The load starts when everybody has signed.',
  'load.risk': 'The old system may be slower while it is read.',
  'load.unrehearsed': 'The load was not rehearsed.',
  'load.refusal': 'Nothing is loaded, and the migration waits.',
  'migration.rows':
    '{source, select, rehearsal {The rehearsal} other {The load}} read {read, number} rows of {tables, plural, one {# table} other {# tables}}, and wrote {written, number}.',
  'migration.merged': '{count, number} rows were merged into another with the same key.',
  'migration.written':
    '{source, select, rehearsal {The rehearsal} other {The load}} made {written, plural, one {# record} other {# records}} from the exported sheets.',
  'migration.quarantined':
    '{count, number} faulty rows were set aside, and were not written to the new system.',
  'migration.excluded': 'Not migrated: {what}. Reason: {reason}',
  'migration.objects': '{kind} ({count})',
  'migration.notCarried': 'Not copied with the data: {list}.',
  'migration.limited':
    'The comparison is incomplete in {count, plural, one {# respect} other {# respects}}; see “Full details and proof”.',
  'migration.noTotals': 'No business totals, such as stock or receivables, were compared.',
  'migration.functions': 'Only data is compared. The new system’s functions are not accepted by this.',
  'migration.totalsDiffer': 'These totals differ between the systems: {list}.',
  'migration.existingRows':
    '{count, plural, one {# table} other {# tables}} of the new system had rows before, which are kept.',
  'cutover.title': 'Cut {site} over to the new system ({no})',
  'cutover.request':
    'You agree to stop using the old system, and to work in the new one from the cutover on.',
  'cutover.freeze': 'Nobody can enter data during the cutover, for at most {time}.',
  'cutover.noReverse': 'If you return to the old system, nothing entered in the new one is copied back.',
  'cutover.refusal': 'There is no cutover. You keep working in the old system.',
  'late.title': 'Return {site} to the old system ({no})',
  'late.request': 'You agree to stop using the new system, and to return to the old one.',
  'late.risk':
    'The period for copying data back has ended. What was entered since then must be entered again by hand.',
  'late.unchecked': 'This summary does not count how much must be entered again.',
  'late.refusal': 'You keep working in the new system.',
  'waive.title': 'Leave {count, plural, one {# row} other {# rows}} out of the migration of {site} ({no})',
  'waive.request': 'You agree that these faulty rows never reach the new system.',
  'waive.rows': 'Table {table}: {count, number}',
  'waive.risk': 'The new system’s quantities and amounts do not include these rows.',
  'waive.refusal': 'The rows stay set aside until the vendor corrects them.',
  'finding.title': 'Accept a failed check in the migration of {site} ({no})',
  'finding.request': 'You allow the migration to continue although this check did not pass.',
  'finding.risk': 'The problem is not fixed, and is named in the migration report.',
  'finding.refusal': 'The migration waits until the problem is fixed.',
  'leftBehind.title': 'Roll back the migration of {site} although data stays behind ({no})',
  'leftBehind.request': 'You allow the rollback although the data below is not copied to the old system.',
  'leftBehind.risk':
    'What is still needed must be entered again in the old system. The migration report names it.',
  'leftBehind.refusal': 'Users stay on the new system.',
  'waiver.time': 'Takes effect when the vendor applies the approval.',
  'waiver.unchecked': 'The effect on your business was not assessed.',
  'plan.title': 'Upgrade {sites} to {version} ({no})',
  'plan.request': 'You allow the vendor to upgrade the ERP at {sites} to version {version}.',
  'waiver.title': 'Upgrade {sites} to {version} without a rehearsal ({no})',
  'waiver.request': 'You allow the upgrade of {sites} to version {version} to run without a rehearsal.',
  'pass-freeze.title': 'Upgrade {sites} to {version} during a change freeze ({no})',
  'pass-freeze.request':
    'You allow an emergency upgrade of {sites} to version {version}, although changes are frozen.',
  'upgrade.release': 'New in this version: {text}',
  'upgrade.protocols':
    'You also approve the revalidation protocol. Requirements to test: {tested, number}, of which {high, number} high-risk.',
  'upgrade.failedTests':
    'Requirements with a failed case in the vendor’s own test reports: {failed, number}.',
  'upgrade.untested':
    'Only the protocol’s requirements and the plan’s checks are tested. Requirements left out as unaffected: {untested, number}.',
  'upgrade.mayChange':
    'The upgrade may change the {count} tables, columns, objects and files that changed in the rehearsal.',
  'upgrade.deletes':
    'Data may be deleted or overwritten: {kinds}.{rows, plural, =0 {} one { The rehearsal deleted at least # row.} other { The rehearsal deleted at least # rows.}}',
  'upgrade.deletionKind': '{kind, select, tables {whole tables} rows {rows} columns {columns} other {files}}',
  'upgrade.deletesNothing': 'The plan allows no deletion from the data that is compared.',
  'upgrade.deletionUnknown': 'Whether data is deleted is unknown: no rehearsal compared it.',
  'upgrade.overwrites': 'Values may change in some columns.',
  'upgrade.regulation': 'This also approves the change for the regulation {names}.',
  'upgrade.limits': 'Warnings: {warnings, number}. Items not checked: {unchecked, number}.',
  'upgrade.startAt': 'It starts at {time} at the earliest.',
  'upgrade.downtime': 'The system was unavailable for {time} in the rehearsal. Production may take longer.',
  'upgrade.protection': 'A backup is made first. If a check fails, the upgrade is rolled back automatically.',
  'upgrade.warnings':
    'The plan has {count, plural, one {# warning} other {# warnings}}; see “Full details and proof”.',
  'upgrade.unrehearsed': 'There was no rehearsal: the steps, the downtime and the rollback are untested.',
  'upgrade.tests':
    '{count, plural, =0 {No business function is tested.} one {Only # business function is tested.} other {Only # business functions are tested.}}',
  'upgrade.scripts':
    'The installation scripts are the vendor’s own, and their purpose is as the vendor describes it.',
  'upgrade.refusal': 'The upgrade does not start, and the current version stays.',
  'scratch.title': 'Rehearse version {version} on a copy of {sites} ({no})',
  'scratch.request':
    'You allow the vendor to back up {sites}, and to rehearse version {version} on a temporary copy on its server.',
  'scratch.changes': 'The copy is deleted afterwards. The upgrade itself needs a separate approval.',
  'scratch.risk': 'The copy takes disk space, and may slow the server down.',
  'scratch.refusal': 'No copy is made, and the upgrade waits.',
  'loss.title': 'Roll {site} back to {from}, and lose newer data ({no})',
  'loss.request':
    'You allow the rollback of {site} from {to} to {from}, and accept that {scope, select, all {everything entered} other {everything entered in the new version’s added tables and columns}} since {since} is discarded.',
  'loss.time': 'The rollback can start when everybody has signed. The system is unavailable meanwhile.',
  'loss.risk': 'A backup is made and tested first, but the discarded data does not return by itself.',
  'loss.unchecked': 'The counts are from {at}. Later entries are discarded too, also those after you sign.',
  'loss.refusal': 'There is no rollback. Version {to} and the data stay.',
  'upgrade.noData': 'An unexpected change to the data only causes a warning, not a rollback.',
  'cutover.reverse':
    'You can return to the old system for up to {time}, unless the vendor ends hypercare sooner. New entries in migrated columns are copied back.',
  'cutover.partialReverse':
    'You can return to the old system for up to {time}, unless the vendor ends hypercare sooner. New entries in {count, plural, one {# table} other {# tables}} are not copied back: {list}.',
  'upgrade.window':
    'It runs in a maintenance window, after the notice period. A separate notice gives the earliest date.',
  'change.tested': 'Test “{what}”: {result}',
  'cutover.compared': 'The data of both systems has been compared, within the limits below.',
  'upgrade.writers':
    '{hold, select, builtIn {Other database accounts and scheduled jobs are paused during the downtime, where possible} own {Only the writers that the plan names are paused during the downtime} other {Other programs can keep writing during the downtime}}; a session that blocks the upgrade or a rollback {sessions, select, ended {is ended} other {must be ended by a person}}.',
  'migration.paths':
    '{count, plural, one {# column points} other {# columns point}} to files, such as attachments. The files are not migrated.',
  'load.stopped':
    'The new system must be stopped during the load. Nothing entered there is copied back to the old one.',
  'load.fenced': 'The new system refuses all writes from the load until the cutover.',
  'load.staged': 'A copy of the data stays on the vendor’s service platform until the migration ends.',
  'load.stagedElsewhere':
    'A copy of the data stays on the staging server named in the details until the migration ends.',
  'load.trials':
    'You confirm that nobody works in the new system yet. This approval also covers later trial loads into the same {count, plural, one {table} other {# tables}}, with corrected data and mappings. You check the final data in the reconciliation.',
  'load.exported': 'This approval covers the exported files as they are now.',
} as const;
