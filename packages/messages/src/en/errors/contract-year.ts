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
  'opening.dayTooEarly':
    'Records cannot begin before {date}, because nothing was measured until then. Import earlier tickets as history.',
  'opening.dayTooLate':
    'Records cannot begin after {date}. The day is never after the first measured record or the end of the term, and at most {days} days ahead.',
  'opening.outOfRange':
    '{date} does not belong to the opening position. Give a day from {from} to {to}; record later work as usual.',
  'opening.notBegun': 'The contract starts on {date}, so nothing has been used or delivered under it yet.',
  'opening.paidOrBalance': 'Give either the sum paid or the balance owed, not both.',
  'opening.moneyInFuture': 'The opening sum cannot be dated in the future. Give today or an earlier day.',
  'opening.noAllowances': 'Contract {contract} counts no allowances. Add its services first.',
  'opening.fraction': 'Give days and items as whole numbers, and hours in steps of 0.25.',
  'opening.duplicate': 'This service is listed twice for {date}. Remove one line.',
  'opening.unknownSite': '{site} is not a site of this contract’s customer.',
  'opening.exists': 'Contract {contract} already has an opening position.',
} as const;
