export const deliver = {
  'deliver.noDatabase': 'The MySQL connection names no database. Add it to the URL, or set `target.schema`.',
  'deliver.loadOnly': 'A MySQL target is loaded once, without a cutover. Set `loadOnly: true`.',
  'deliver.staging':
    'A MySQL target is loaded through a staging server. Add `staging` with `connection: built-in`.',
  'deliver.unsupported':
    'A MySQL target does not support `{setting}`. It receives rows into the tables that its installer has created.',
  'deliver.stopped':
    'The new ERP must be stopped during the load. There is no reverse replication: what users enter there later does not reach the old system.',
  'deliver.unchecked': 'The MySQL target’s privileges, triggers and storage engines were not checked.',
  'deliver.privileges':
    'The target’s user lacks privileges. Run: GRANT {privileges} ON `{database}`.* TO the user.',
  'deliver.triggersUnknown':
    'Without the TRIGGER privilege, it is unknown whether these tables have triggers: {tables}.',
  'deliver.engine':
    'A delivery into {table} ({engine}) cannot be undone exactly. Convert it to an InnoDB table without row history.',
  'deliver.trigger':
    'The effects of the trigger {name} cannot be undone exactly. Drop it for the load, and create it again afterwards.',
  'deliver.triggerStays':
    'The trigger {name} stays active and is not rehearsed. The delivery stops if it changes a migrated value.',
  'deliver.repeated': '{no} has already delivered such rows into {table}. To replace them, reload that run.',
  'deliver.gone': '{name} no longer exists in the MySQL target. Restore it, or reload the run.',
  'deliver.collision':
    '{column}: "{value}" and "{other}" are the same key under the target’s collation ({collation}). Change or merge one of them.',
  'deliver.refused':
    'MySQL refuses "{value}" in row {key} of {table}: {reason}. Correct the value or its mapping.',
  'deliver.altered':
    'MySQL stores "{value}" as "{stored}" in {column}, row {key}. Correct the value or its mapping.',
  'deliver.keyAltered':
    'MySQL changes the key "{key}" of {table} when storing it. Correct the value or its mapping.',
  'deliver.orphans':
    'Delivered rows whose {column} does not exist in {parent}: {rows}. Add the missing rows, or correct the mapping and reload.',
  'deliver.referred':
    'The rows delivered into {table} cannot be removed. Other rows that refer to them through {column}: {rows}. Remove those first.',
  'deliver.inUse':
    'The rows delivered into {table} cannot be removed: users have changed {changed} and deleted {missing} (keys: {keys}). Revert those edits first.',
  'deliver.keyTaken':
    'The replaced rows of {table} cannot be restored, because a newer row has one of their unique keys. Change or remove that row.',
  'deliver.ended': 'Nothing is delivered, because this load was aborted, replaced or closed.',
  'deliver.equal': 'Rows delivered into {table} and read back from MySQL with every value equal: {rows}.',
  'deliver.differs':
    '{table} in MySQL differs from the delivery. Rows delivered: {rows}, changed: {changed}, missing: {missing} (keys: {keys}).',
  'deliver.deep':
    'Source rows now: {rows}, at the load: {read}. Delivered rows that match no source row: {unmatched}; rows corrected in the quarantine: {fixed}.',
  'deliver.pending': 'The delivery into MySQL has not finished.',
  'deliver.stagingGone':
    'The staging database of {no} is gone, as after a restore, so its rows in MySQL cannot be checked.',
  'deliver.stagingGone.remedy': 'Load them again with `perennial migrate reload {no}`, which replaces them.',
  'deliver.replaced': '{no} has replaced this run’s rows in MySQL. Prove that run instead.',
} as const;
