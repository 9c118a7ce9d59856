export const abort = {
  'about':
    'Removes the change capture from the old system, and the loaded data from the new one. Rows that were added or changed there after the load are saved first. On a MySQL target, changed rows stop the abort instead.',
  'skip': 'Skip the blocked step',
  'skip.about': 'The abort continues without this step. {left}',
  'removed': 'The loaded data was removed from the new system.',
  'saved': '{rows, plural, one {# row was} other {# rows were}} saved first, in its table {table}.',
  'left.endRehearsal': 'The rehearsal’s schema stays in its database.',
  'left.stopDelta':
    'The change capture stays in the old system. If that database still exists, remove its triggers or replication slot.',
  'kept': 'Ended by a reload. Any loaded data stays until the next migration replaces it.',
  'left.clearStaging': 'The staged data stays on the staging server.',
  'left.discardLoad': 'The loaded data stays in the new system.',
} as const;
