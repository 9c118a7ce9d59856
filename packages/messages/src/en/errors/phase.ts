export const phase = {
  'phase.bothDurations': 'Give `plannedMs` or `workingDays`, not both.',
  'phase.durationRequired': 'Give a duration, such as `plannedMs: 4h` or `workingDays: 2`.',
} as const;
