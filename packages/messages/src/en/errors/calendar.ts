export const calendar = {
  'calendar.notFound': 'Calendar {id} does not exist. Import it first.',
  'calendar.noHolidayYears': 'The holiday set {set} has no years. Import one first.',
  'calendar.versionNotFound': 'Version {version} of calendar {id} does not exist. Import it first.',
  'calendar.unknownZone': 'Unknown time zone "{tz}". Use an IANA name such as Asia/Shanghai.',
  'calendar.outOfRange':
    'Business calendars cover the years {firstYear} to {lastYear}. The time {at} ms is outside them.',
  'calendar.tooLittleOpenTime':
    'The calendar has too little open time {direction} {from}. Add weekly hours or more special days.',
  'calendar.overlap': 'This window overlaps {other}. Merge them, or move them apart.',
  'calendar.makeUpHoursRequired':
    'This field is required. Monday has no hours, so give the hours of make-up working days.',
  'calendar.neverOpen':
    'The calendar is never open. Add hours to a weekday, or to a special day that is not a holiday.',
  'calendar.wrongYear': '{date} is not in {year}. Move it to its own year.',
  'calendar.duplicateDate': '{date} already appears at {earlier}. Keep one.',
  'calendar.holidaysRequired': 'Give the holidays of the year.',
  'calendar.timeFormat': 'Use HH:MM or HH:MM:SS, from 00:00 to 24:00 (the next midnight).',
  'calendar.windowFormat': 'Write a window as ["09:00", "18:00"].',
  'calendar.windowOrder':
    'A window must end after it begins. Split one that passes midnight into ["22:00", "24:00"] and, on the next day, ["00:00", "06:00"].',
  'calendar.windowList': 'Give a list of windows, such as [["09:00", "18:00"]].',
  'calendar.specialWindows': 'Give the windows of this date. A closed date belongs under `holidays`.',
  'calendar.monthDay': 'Use a valid day of the year in the format MM-DD.',
  'calendar.excludedWindows': 'Give the windows to exclude.',
  'calendar.makeUpHours': "Give the hours of make-up working days, or omit this field to use Monday's.",
} as const;
