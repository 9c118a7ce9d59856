export const deliver = {
  'deliver.noDatabase': 'The MySQL connection names no database. Add it to the URL, or set `target.schema`.',
  'deliver.loadOnly': 'Files are loaded into MySQL without a cutover. Set `loadOnly: true`.',
  'deliver.staging':
    'A MySQL target is loaded through a staging server. Add `staging` with `connection: built-in`.',
  'deliver.unsupported':
    'A MySQL target does not support `{setting}`. It receives rows into the tables that its installer has created.',
  'deliver.stopped':
    'The new ERP must be stopped during the load. There is no reverse replication: what users enter there later does not reach the old system.',
  'deliver.fenced':
    'The new ERP’s database refuses all writes from the load until the cutover. Finish its set-up first.',
  'deliver.keyless':
    'A cutover cannot follow the rows of {table}. Give it a primary key that is not a floating-point number, or load it with a load-only plan.',
  'deliver.inService':
    '{no} has put this database in service, and a cutover would refuse its users’ writes. Use a load-only plan. If nobody uses it, delete that run’s row from perennial_alias.',
  'deliver.otherCutover':
    '{no} is cutting over into the same database, or has done so. Abort that run, or use a load-only plan.',
  'deliver.isSource':
    'The source and the target are the same database, so neither can be frozen alone. Install the new ERP in a database of its own.',
  'deliver.trust':
    'The target has a binary log, so only SUPER may create triggers. Run SET GLOBAL log_bin_trust_function_creators = ON.',
  'deliver.counts':
    '{table} has {rows} rows in MySQL, but should have {expected}. Undo what was changed there and retry, or reload the run.',
  'deliver.unguarded':
    'These tables in MySQL were altered or have lost their triggers since they were verified: {tables}. Retry, which verifies every row again.',
  'deliver.outOfStep':
    'The MySQL target no longer matches the staging database: one of them was restored, or perennial_gate was changed. The run cannot cut over. Reload it.',
  'deliver.stagingLost':
    'The run’s staging database is gone, as after a restore, so it can neither cut over nor roll back. Before the cutover, reload it. Afterwards, end hypercare.',
  'deliver.gateGone':
    'The table perennial_gate is gone from the MySQL target, so users’ writes are no longer captured and the run cannot roll back.',
  'deliver.followed': 'Rows of {table} in MySQL that are as the migration or the users wrote them: {rows}.',
  'deliver.since':
    'All rows of {table} were accounted for when reverse replication ended. Of {rows}, changed or deleted since: {later}.',
  'deliver.unexplained':
    'Rows of {table} that had changed without a captured write when reverse replication ended: {rows}.',
  'deliver.unsure':
    'Rows of {table} differ from the ledger, and the users’ writes that might explain them were not read. While hypercare lasts, prove again after the next round.',
  'deliver.deepLive':
    'Migrated rows that nobody has changed: {rows}. Of these, without a matching source row: {unmatched}; rows corrected in the quarantine: {fixed}.',
  'deliver.unchecked': 'The MySQL target’s privileges, triggers and storage engines were not checked.',
  'deliver.privileges':
    'The target’s user lacks privileges. Run: GRANT {privileges} ON `{database}`.* TO the user.',
  'deliver.triggersUnknown':
    'Without the TRIGGER privilege, it is unknown whether these tables have triggers: {tables}.',
  'deliver.engine':
    'A delivery into {table} ({engine}) cannot be undone exactly. Convert it to an InnoDB table without row history.',
  'deliver.trigger':
    'The effects of the trigger {name} cannot be undone exactly. Wrap its body in IF @perennial_writes IS NULL THEN … END IF, or drop it for the load.',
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
