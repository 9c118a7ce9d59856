export const report = {
  'report.periodOpen': 'The period {period} ends at {end}. Seal the report after that.',
} as const;
