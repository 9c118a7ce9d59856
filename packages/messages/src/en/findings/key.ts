export const key = {
  'key.none': 'it has no primary key',
  'key.notUnique': 'Several rows of "{table}" may have the same {columns}, because no unique key covers it.',
  'key.neededBy': '`{field}` needs a key, but the rows of "{table}" have none.',
  'key.sharedTarget':
    '"{table}" also receives rows from "{from}", and without a key they cannot be distinguished.',
  'key.keyless':
    'The rows of "{table}" have no key. Duplicates are kept, and the whole table is compared during the freeze.',
  'key.noPrimaryKey':
    '"{table}" has no primary key, so it is read in one pass and restarts after every interruption.',
  'key.nullable': 'Rows whose {columns} is NULL cannot be ordered by the key.',
  'key.collision':
    'Different rows of "{from}" may get the same {columns} in "{to}". The later ones are quarantined.',
  'key.nullableUpsert': 'A row whose {columns} is NULL cannot be matched again.',
  'key.noUniqueIndex': '"{table}" has no unique index on exactly ({columns}).',
  'key.noTargetKey': '"{table}" has no primary key, so its rows cannot be matched.',
  'key.unmapped': 'Nothing is mapped to the key columns {columns}.',
  'key.identity': '"{table}" always generates {columns}, so a row that changes later cannot keep its value.',
  'key.deferrable': 'The key ({columns}) of "{table}" is DEFERRABLE, so it cannot be used to match rows.',
  'key.joinNotUnique':
    'Several rows of "{table}" may match one row of "{from}", because there is no unique key on ({on}).',
  'key.joinQuarantined': '{why} Such rows are quarantined.',
  'key.missing': 'It has no primary key.',
  'key.splitUnmatched': 'The rows of "{table}" cannot be matched again. {why}',
} as const;
