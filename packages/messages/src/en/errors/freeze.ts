export const freeze = {
  'freeze.daysRequired': 'Name the days on which the window begins.',
  'freeze.windowRequired': 'Give a window, or omit `maintenance`.',
  'freeze.dateOrTime':
    'Use a valid date (2026-02-16), or a time with its offset (2026-02-16T18:00:00+08:00).',
  'freeze.sameKind': 'Give both as dates, or both as times.',
  'freeze.monthEnd': 'Freeze at least one working day before or after the end of the month.',
} as const;
