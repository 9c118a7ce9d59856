export const run = {
  'run.moreFindings': '{more} more findings are not shown. {evidence}',
  'run.noSmoke': 'The plan has no smoke check. Add cutover.smoke, then retry.',
  'run.touchRows': 'If {lookups} has changed, update the affected rows of {table}, even to the same values.',
  'run.switchedUnrecorded':
    'This migration has switched users to the new system, but its stored record is older. It cannot continue. Abort it; the new system keeps its data.',
  'run.restoreTarget': 'The plan undoes a load by restoring the target. Restore it, then retry.',
  'run.loadReferred':
    'Rows of {tables} refer to loaded rows, but the migration did not write them. Save and remove them, then retry; or skip this step to keep the loaded data.',
  'run.quarantineEmpty': 'All quarantined rows are resolved.',
  'run.byRule': '{rows} by the rule {rule}',
  'run.quarantined': 'Rows are quarantined ({counts}). Fix or exclude them.',
  'run.lookupKey': 'The table {table} has no key by which to look up {value}. Name one in `by`.',
  'run.lookupTooLarge': 'The lookup table {table} has more than {max} rows.',
  'run.writers': 'These sessions are still writing to {where}: {sessions}',
  'run.oldSystem': 'the source',
  'run.newSystem': 'the new system',
  'run.outage': 'A database or the store is unavailable.',
  'run.planLacksTable': 'The plan has no table {name}.',
  'run.tableGone': 'The table {name} no longer exists in the {side}.',
  'run.planOutdated': 'The plan no longer matches the databases. {why}',
  'run.wouldStop': '{met} of {rows} rows would stop the load (rule {rule}).',
  'run.rejectedBySource': 'The old system rejects them.',
  'run.notReplicated': 'They are not replicated back.',
  'run.writesStay': '{rows} rows written since the cutover would stay in the new system. {why}',
  'run.laterWritesStay':
    'So would any more such rows of this table until users are switched back. They are all kept there.',
  'run.writesSince': '{rows} rows were written since the cutover.',
} as const;
