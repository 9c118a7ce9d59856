export const calendar = {
  'calendar.notFound': 'Calendar {id} does not exist. Import it first.',
  'calendar.noHolidayYears': 'The holiday set {set} has no years. Import one first.',
  'calendar.versionNotFound': 'Version {version} of calendar {id} does not exist. Import it first.',
  'calendar.unknownZone': 'Unknown time zone "{tz}". Use an IANA name such as Asia/Shanghai.',
  'calendar.outOfRange':
    'Business calendars cover the years {firstYear} to {lastYear}. The time {at} ms is outside them.',
  'calendar.tooLittleOpenTime':
    'The calendar has too little open time {direction} {from}. Add weekly hours or more special days.',
} as const;
