export const labels = {
  'singular': 'Contract year',
  'plural': 'Contract years',
} as const;

export const errors = {
  'contractYear.notFound':
    'Contract year {id} does not exist. Its ID is the contract and the year of its first day, such as acme-service.2026.',
} as const;

export const help = {
  'year': 'follow the obligations and evidence of contract years',
  'year <id>': 'the contract and the year of its first day, such as acme-service.2026',
  'year list': 'list contract years, the most overdue first',
  'year --state': 'only this state; open by default',
  'year --customer': 'only this customer',
  'year --contract': 'only this contract',
  'year --owner': 'only years in which this person owes something',
  'year show': 'show the twelve services: promised, used and evidenced',
  'year obligations': 'list a year’s obligations',
  'year evidence': 'list a year’s evidence',
  'year --service': 'only this service',

  'year export': 'save the year’s evidence as one bundle that verifies offline',
  'year export --out': 'the .tar.gz file to write',
} as const;

export const pages = {
  'title': 'Contract years',
  'start': 'Start',
  'problems': 'Problems',
  'year': 'Year',
  'customer': 'Customer',
  'period': 'Period',
  'progress': 'Obligations done',
  'next': 'Due next',
  'service': 'Service',
  'filter.open': 'Running',
  'filter.overdue': 'Overdue',
  'filter.closed': 'Closed',
  'filter.all': 'All',
  'allCustomers': 'All customers',
  'allOwners': 'All owners',
  'done': '{done} of {total}',
  'empty': 'No contract years',
  'emptyHint': 'A year appears within a minute of its contract being applied, and 30 days before it starts.',
  'noMatch': 'No matching contract years',
  'closed': 'Closed',
  'onTrack': 'On track',
  'overdueCount': '{count} overdue',
  'viewContract': 'View contract',
  'servicesEvidenced': 'Services with evidence',
  'grid': 'Services by month',
  'pending': 'Open obligations',
  'nothingPending': 'Nothing is open.',
  'obligations': 'Obligations',
  'noObligations': 'Nothing is due here.',
  'noEvidence': 'No evidence yet.',
  'cell':
    '{service}, {month}: {states}{evidence, plural, =0 {no evidence} one {# piece of evidence} other {# pieces of evidence}}',
  'evidenceCount': 'Pieces of evidence',
  'needs': 'Completed by {what}.',
  'dueOn': 'Due {date}',
  'observed': 'Starts automatically.',
  'escalated': 'Escalated',
  'untrackedHint': 'Its period ended before Perennial tracked this year.',
  'billed': '{amount} billed',
  'use': '{used} used of {promised}',
  'demoNote': 'Evidence dated before {date} is generated demo history. Its signatures are not real.',
  'untrackedCount': '{count} not tracked',
} as const;
