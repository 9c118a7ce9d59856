export const edit = {
  'edit.changesLoad': 'Run {no} has begun to load, so {setting} cannot change any more.',
  'edit.changesLoad.remedy':
    'Only cutover, quarantine, capture, exclude, sequences, phases and hypercareMs can be corrected now. For anything else, reload the migration.',
} as const;
