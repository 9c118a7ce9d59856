export const credit = {
  'credit.stateFormat': 'Use one or more of {states}, separated by commas.',
  'credit.periodFormat': 'Use a year, quarter or month: 2026, 2026-Q1 or 2026-03.',
} as const;
