export const load = {
  'load.ownRows': 'Target table "{table}" holds the rows that run {no} loaded.',
  'load.ownRows.remedy':
    'Keep them. To correct that run’s plan, use `perennial migrate edit-plan {no}`. A new run needs another target, or that run aborted.',
} as const;
