export const report = {
  'report.overdue': 'overdue',
  'report.feeAgreed': 'fixed by the contract',
  'report.noFormula': 'The contract has no formula for adjusting its fee.',
  'report.adjustedFee': 'Adjusted fee',
  'report.notMeasured': 'not measured',
  'report.noData': 'no data',
  'report.noTargets': 'No SLA targets were due in this period.',
  'report.tickets': '{count, plural, one {# ticket} other {# tickets}}',
  'report.noBreaches': 'No SLA breaches.',
  'report.noGroup': 'unassigned',
  'report.awaitingReview': 'Awaiting review',
  'report.counted': 'yes',
  'report.notCounted': 'no',
  'report.nothingDue': 'Nothing was due at {levels}.',
  'report.sent': 'The report is sealed, and goes to the customer by mail. Repeating this sends nothing.',
  'report.notSent':
    'Sealed, but not sent: only the contract’s own quarters are signed and sent. See --period last-quarter.',
} as const;
