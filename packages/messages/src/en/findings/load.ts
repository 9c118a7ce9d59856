export const load = {
  'load.ownRows': 'Target table "{table}" holds the rows that run {no} loaded.',
  'load.ownRows.remedy': 'To replace them and keep their ids, use `perennial migrate reload {no}`.',
} as const;
