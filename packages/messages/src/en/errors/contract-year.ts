export const contractYear = {
  'contractYear.notFound':
    'Contract year {id} does not exist. Its ID is the contract and the year of its first day, such as acme-service.2026.',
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

  'problemRecord.notAnIncident':
    'Ticket {no} is not an incident or an alert, so it cannot be linked to a problem.',
  'problemRecord.tooMany': 'A problem can have at most {max} of these. Open another problem.',
  'problemRecord.wrongState': 'Problem {no} is {state}, and this step needs it to be {allowed}.',
  'problemRecord.method': 'Give the chain of whys, or the contributing factors by category.',
  'problemRecord.needsCause': 'Record the root cause of {no} before you resolve it.',
  'problemRecord.needsIncident': 'Link an incident to {no} first.',
  'problemRecord.needsAction': '{no} needs at least one corrective or preventive action that is done.',
  'problemRecord.openActions': 'Finish or drop these actions first: {actions}.',
  'problemRecord.whichContract': 'Name the contract of one of the linked incidents: {contracts}.',
  'problemRecord.namesCustomer':
    'Customers will read this text, and it names {name}, which belongs to another customer. Remove the name.',
  'problemRecord.hasKnownError': '{no} already has the known error {article}. Edit that article.',
  'problemRecord.notLinked': 'Ticket {ticket} is not linked to {no}.',
  'problemRecord.notChecked': '{no} has not been checked yet. Its check is due on {date}.',
} as const;
