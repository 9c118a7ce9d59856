export const holidays = {
  'holidays.addOrReplace': 'Use either add or replace.',
  'holidays.noSet':
    'Calendar {id} has no holiday set. Add one under `holidaySets` in its file, such as `set: {set}`, and apply it.',
  'holidays.contentType': 'Send text/csv, text/calendar, application/json or an Excel workbook, not {type}.',
  'holidays.noYear': '"{text}" has no year. Add it, or use --year (API: year=).',
  'holidays.hasTime': '"{text}" has a time of day, but holidays are whole days.',
  'holidays.badRange': 'The range "{text}" must end after it starts, within a year.',
  'holidays.badKind': '"{kind}" is not a kind of day. Use one of: {kinds}.',
  'holidays.name': 'Give the name of the holiday, in at most {max} characters.',
  'holidays.otherYear': '{date} is not in {year}. Import each year from its own file.',
  'holidays.weekday':
    '{date} is a weekday, so it cannot be a make-up working day. If it is a day off, write holiday or 放假; otherwise remove it.',
  'holidays.fileYear': 'The file is for {found}, not for {year}.',
  'holidays.noStart': 'The event has no valid DTSTART.',
  'holidays.recurrence': 'This recurrence rule is not supported. List the dates instead.',
  'holidays.tooManyRepeats': 'The events repeat too often.',
  'holidays.notIcalendar': 'The file is not valid iCalendar: {detail}',
  'holidays.severalYears': 'The file covers several years ({years}). Choose one with --year (API: year=).',
  'holidays.ignoredEvents': 'Events that are not whole days off were ignored: {names}.',
  'holidays.dropsMost':
    'The file would remove {dropped} of the {total} dates of {year}. Use --add to keep them, or --replace to remove them (API: add=true or replace=true).',
  'holidays.noneLeft': '{year} would have no holidays.',
  'holidays.none': 'The file has no holidays.',
  'holidays.noneIn': 'The file has no holidays in {year}.',
  'holidays.missingColumn': 'The file has no column `{column}`. Begin with date,kind,name or 日期,类型,名称.',
} as const;
