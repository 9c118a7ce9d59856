export const calendar = {
  'calendar.expiring': '{id}: holiday data ends on {endsOn}. Import the next holiday notice.',
  'calendar.none':
    'There is no calendar yet. Import one first; `perennial calendar example` prints an example.',
  'calendar.several': 'There are several calendars. Choose one with {option}: {ids}',
  'calendar.notJson': '{name} is not a JSON object or array.',
  'calendar.unknownKind':
    '{name} is neither a calendar (it has no `week`) nor a holiday notice (it has no `days`).',
  'calendar.noticeOption': '{name} is a calendar, but --{option} applies only to holiday notices.',
  'calendar.closed': 'closed',
  'calendar.noDates': 'No holidays or special days.',
} as const;
