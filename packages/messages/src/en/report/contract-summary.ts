export const contractSummary = {
  'amendment.title': 'Amend {contract}',
  'amendment.request': 'You agree to these changes to the contract.',
  'amendment.fee': 'The annual fee changes from {old} to {next}.',
  'amendment.newFee': 'The annual fee is set to {next}. The contract named none.',
  'amendment.sameFee': 'The annual fee does not change.',
  'amendment.time':
    '{when, select, past {It applies retroactively from {time}.} other {It applies from {time}.}}',
  'amendment.risk': 'It may be worse for the customer in: {clauses}.',
  'amendment.refusal': 'The contract stays as it is.',
  'credit.title': 'Give up a service credit',
  'credit.request': 'You give up the credit that the vendor owes for missing its target at {time}.',
  'credit.tickets': 'It concerns {list}.',
  'credit.instead': 'You receive this instead: {note}',
  'credit.money': '{amount} is no longer deducted from what you owe.',
  'credit.risk': 'You cannot claim this credit later.',
  'credit.refusal': 'The credit stays.',
  'recalculation.title': 'Recalculate {contract}',
  'recalculation.request':
    'You agree that allowances and credit caps are counted by the contract’s own periods.',
  'recalculation.line':
    '{kind, select, overage {Extra charge} other {Service credit}} in {period}: {before} → {after}',
  'recalculation.money': 'You pay {amount} more in all.',
  'recalculation.refusal': 'These amounts stay as they are.',
  'overdraw.title': 'Use more than the allowance: {service}',
  'overdraw.request':
    'You allow {units} of this service for one job, although too little is left for {period}.',
  'overdraw.changes': 'It applies once, and does not raise the contract’s allowance.',
  'overdraw.time': 'The job can be requested again when everybody has signed.',
  'overdraw.unchecked': 'The approval is not tied to a particular job.',
  'overdraw.refusal': 'The job cannot start until there is allowance again.',
  'quarter.title': '{kind, select, correction {Corrected report} other {Report}} for {period}: {contract}',
  'quarter.request': 'You have reviewed the report, and agree that it is sent to the customer.',
  'quarter.noBreaches': 'The report records no SLA breach.',
  'quarter.corrects':
    'It replaces a report that was already signed. Its figures may be worse for the customer.',
  'quarter.credits':
    '{count, plural, =0 {It lists no service credit.} one {It lists # service credit; the amount is in the report.} other {It lists # service credits; the amounts are in the report.}}',
  'quarter.risk': 'A signed report cannot be edited, only corrected by another.',
  'quarter.refusal': 'The report is not sent, and comes back to us.',
  'amendment.term': 'The changed term reaches back to {time}.',
  'amendment.until': 'The amendment from {time} still applies. The annual fee is then {fee}.',
  'amendment.byYearEnd':
    'From {from} to the end of the contract year ({date}), the fees add up to {next} instead of {old}.',
  'amendment.prorated':
    'Each month costs a twelfth of the annual fee then in force, and a part of a month counts by its days.',
  'amendment.withTax': 'With tax, a year costs {next} instead of {old}.',
} as const;
