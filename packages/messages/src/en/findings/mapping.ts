export const mapping = {
  'mapping.keepOrEmpty':
    'To keep these rows, list the table under `existingRows`. Otherwise empty the table.',
  'mapping.forwardOnly': 'A reverse mapping cannot use `newId`, `idOf` or `targetLookup`.',
  'mapping.ambiguous': 'The lookup of {key} in {table} matches several rows with different values.',
  'mapping.nulInKey': 'The old key contains a NUL character.',
  'mapping.noId': 'No new id is allocated for the old key {key}.',
  'mapping.reverseQuery': 'Its rows are the result of a query.',
  'mapping.reverseIds': 'It uses new ids or lookups in the target, which the old system does not know.',
  'mapping.reverseSplit': 'Its rows are split into a table with existing rows.',
  'mapping.queryRejected': 'Query "{name}" cannot be read: {why}',
  'mapping.queryRejected.remedy': 'Correct its entry in `queries`. SQL must be a single read-only SELECT.',
  'mapping.queryName': 'Query "{name}" has the name of a source table.',
  'mapping.queryName.remedy': 'Rename the query.',
  'mapping.queryOptions': 'Query "{name}" cannot be used with `key`, `where`, `merge`, `splits` or `delta`.',
  'mapping.queryOptions.remedy': 'Filter and join in the query itself.',
  'mapping.repeatedColumn': 'Two columns are named {column}.',
  'mapping.noSql': 'This source cannot run SQL. Use `from`, `groupBy` and `sum` in queries and totals.',
  'mapping.unreadableRow': 'Cannot sum {table}, because one of its rows is unreadable: {why}',
  'mapping.tooManyGroups': 'Summing {table} gives more than {max} groups. Group by fewer columns.',
  'mapping.notWritten': '`existingRows` names "{table}", which the plan does not write.',
  'mapping.notWritten.remedy':
    'Correct or remove the entry. Tables that are not written always keep their rows.',
  'mapping.existingNeedsKey':
    'The existing rows of "{table}" cannot be told from migrated ones, because it has no key.',
  'mapping.existingNeedsKey.remedy': 'Add a primary key to the table, or empty it.',
  'mapping.sharedKey': 'The tables that write "{table}" identify its rows in different ways.',
  'mapping.sharedKey.remedy': 'Give them the same `to` and the same `upsertKey`.',
  'mapping.newIdPlace': 'In "{table}", `newId` must be the whole value of exactly one column.',
  'mapping.newIdPlace.remedy': 'Use `idOf` wherever else the id is needed.',
  'mapping.newIdType': '`newId` cannot fill "{column}", which is {type}.',
  'mapping.newIdType.remedy':
    'Use it for an integer, numeric or uuid column. Build a text key with `concat`.',
  'mapping.newIdMixed':
    'Only some of the tables that write "{table}" use `newId` for "{column}", so their ids could collide.',
  'mapping.newIdMixed.remedy': 'Use `newId` in all of them.',
  'mapping.noIdMap': '`idOf` names "{table}", but no table of the plan with that name uses `newId`.',
  'mapping.noIdMap.remedy': 'Give the `name` of the parent’s entry in `tables`.',
  'mapping.idKeyLength': 'The old key of "{table}" has {needed} values, but `idOf` gives {given}.',
  'mapping.idKeyLength.remedy': 'Give the same values as its `newId`, in the same order.',
  'mapping.lookupRights': 'The target’s user cannot read "{table}", which `targetLookup` needs.',
  'mapping.lookupRights.remedy': 'Grant that user SELECT on the table.',
  'mapping.lookupWritten': '`targetLookup` does not see the rows that this plan writes to "{table}".',
  'mapping.lookupWritten.remedy':
    'Refer to migrated rows with `newId` and `idOf`. To look up the installer’s rows, list the table under `existingRows`.',
  'mapping.mergedSplits':
    '"{table}" has both `mergeOn` and `splits`, so it cannot be verified inside the freeze.',
  'mapping.mergedSplits.remedy': 'Write the child rows with a table entry of their own.',
  'mapping.existingIntact': 'Existing rows of {table}: {rows}, all unchanged.',
  'mapping.existingChanged':
    'Existing rows of {table}: {changed} of {rows} were changed or deleted after the load began.',
  'mapping.existingChanged.remedy': 'Restore them, or accept the finding if the change was intended.',
  'mapping.idsResolve': 'Every new id in {column} has its row in {parent}.',
  'mapping.idsDangle': 'New ids in {column} without a row in {parent}: {rows}.',
  'mapping.idsDangle.remedy':
    'Check whether the referenced rows are missing in the source, quarantined, or changed in the target.',
  'mapping.keysUnknown':
    '{from} refers to keys that were not loaded from {parentFrom}, such as {keys}. Rows of {column} without a row in {parent}: {rows}.',
  'mapping.keysUnknown.remedy':
    'Correct them in {from}, or add them to {parentFrom}. If they are there, check its filter and the quarantine.',
  'mapping.keysUnknownInSheet':
    '{from}, row {lines}: {keys} was not loaded from {parentFrom}. Rows affected: {count}.',
  'mapping.keysUnknownInSheet.remedy':
    'Correct {from}, or add it to {parentFrom}, and reload. If it is there, check the quarantined rows.',
  'mapping.keyNotInSheet': '"{key}" is not in {parent}.',
  'mapping.groupsCompared':
    'Compared by the target’s key. Source rows: {rows}; accounted for: {read}; differences: {differing}.',
  'mapping.totalShape':
    'Both queries of a total must return the same number of columns, with a number in the last one.',
  'mapping.totalCompared': 'Groups compared: {groups}; with a difference: {differing}.',
  'mapping.parameterMissing': 'The mapping needs a value for the parameter "{name}".',
  'mapping.parameterUnknown': '"{name}" is not listed under `parameters` in the mapping.',
  'mapping.parameterValue':
    'The parameter "{name}" may hold only letters and digits, joined by single dots, hyphens, colons or underscores.',
  'mapping.fileFault': 'Mapping file, line {line}: {why}',
  'mapping.noCreateTarget':
    'A mapping writes to the new product’s own tables, so it cannot be combined with `createTarget`.',
  'mapping.mergeConflicts': 'Source rows whose values differ from the row they are merged into: {rows}.',
} as const;
