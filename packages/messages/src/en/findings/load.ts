export const load = {
  'load.otherRows': 'Target table "{table}" holds the rows that run {no} loaded from another source.',
  'load.otherRows.remedy':
    'To keep them, list the table under `existingRows`. Reload {no} only if its rows are wrong.',
  'load.openRun': 'Migration {no} is still open and also loads "{table}" of this target.',
  'load.openRun.remedy':
    'Continue with {no}, reload it with this plan, or abort it first. To add other data, list the table under `existingRows`.',
  'load.ownRows': 'Target table "{table}" holds the rows that run {no} loaded.',
  'load.ownRows.remedy': 'To replace them and keep their ids, use `perennial migrate reload {no}`.',
} as const;
