export const contractYear = {
  'obligation.date': 'Give a date as YYYY-MM-DD, or as MM-DD for every year. 02-29 needs a year.',
  'obligation.everyOrDates': 'Give either `every` or `dates` for {kind}, not both.',
  'obligation.excluded':
    'Cannot schedule {kind}: the contract does not include the service {key}. Include the service, or remove this clause.',
  'obligation.quarterly': 'Quarterly reports follow the calendar quarters. Set `every` to quarter or never.',
  'obligation.outsideTerm': 'Cannot schedule {date}: it is not between {from} and {to}.',
  'obligation.once':
    '{kind} is due at most once a year. Give one date a year, or set `every` to year or never.',
  'obligation.termTooShort':
    'Cannot schedule {kind}: the term from {from} to {to} is less than half of its interval. Shorten the interval, or give `dates`.',
  'obligation.overEntitlement':
    'Cannot schedule {kind} {count} times a year: the service {key} covers {limit} a year and refuses more. Raise the entitlement, change `atZero`, or schedule it less often.',
  'obligation.notStaff':
    '{person} is not an active member of the vendor’s staff. Add the person, or name somebody else.',
} as const;
