export const duration = {
  'duration.inHours': 'Write days as hours, such as 24h.',
  'duration.msOrText': 'Write milliseconds, or a duration such as 90m.',
  'duration.positive': 'Must be longer than 0, such as 4h, 90m or 30s.',
  'duration.wholeNumbers': 'Use whole hours, minutes or seconds, such as 4h, 90m, 1h30m or 30s.',
  'duration.tooLong': 'Must not be longer than ten years.',
  'duration.unitRequired': 'Give a number with its unit, such as 4h, 90m or 30s.',
  'duration.daysAmbiguous': 'Write 24h for open time, or use `workingDays: 1`.',
  'duration.target':
    'Give open time with its unit (4h, 90m, 30s), or an object with `workingDays` and optionally `endOfDay`.',
} as const;
