export const contractYear = {
  'kind.version-plan': 'Version plan',
  'kind.health-check': 'Health check',
  'kind.drill': 'Recovery drill',
  'kind.security-review': 'Security review',
  'kind.training': 'Training',
  'kind.document-review': 'Document review',
  'kind.assessment': 'Assessment',
  'kind.survey': 'Satisfaction survey',
  'kind.quarterly-report': 'Quarterly report',
  'kind.annual-review': 'Annual review',
  'kind.renewal': 'Renewal',

  'needs.version-plan': 'an entry in the version plan for this period',
  'needs.health-check': 'a signed health check of all sites',
  'needs.drill': 'the signed report of a drill that passed',
  'needs.security-review': 'a security review that the customer signed',
  'needs.training': 'a finished training session',
  'needs.document-review': 'a signed review of a controlled document',
  'needs.assessment': 'a signed assessment',
  'needs.survey': 'a finished survey round',
  'needs.quarterly-report': 'the report, sent to the customer',
  'needs.annual-review': 'the signed annual report',
  'needs.renewal': 'a decision on the renewal proposal',

  'state.open': 'Open',
  'state.overdue': 'Overdue',
  'state.done': 'Done',
  'state.late': 'Done late',
  'state.missed': 'Missed',
  'state.untracked': 'Not tracked',
  'state.cancelled': 'Cancelled',
  'basis.signed': 'Signed',
  'basis.measured': 'Measured',
  'basis.recorded': 'Recorded',

  'due': 'Due',
  'obligation': 'Obligation',
  'state': 'State',
  'owner': 'Owner',
  'evidence': 'Evidence',
  'leads': 'Team leads',
  'demo': 'Demo history',
  'counts':
    '{done} done, {open} open, {overdue} overdue or missed{untracked, plural, =0 {} other {, # not tracked}}',
  'next': 'Next: {what}, due {due}',
  'untilEnd': 'Nothing is open; waiting for the year to end',
  'promised': 'Promised',
  'used': 'Used',
  'unlimited': 'Unlimited',
  'excluded': 'Not included',
  'notCounted': 'Not counted',
  'amount':
    '{unit, select, days {{value, plural, one {# day} other {# days}}} hours {{value, number} h} other {{value, number}}}',

  'evidence.healthCheck':
    'Health check {no}: {passed, number} passed, {failed, number} failed, {inconclusive, number} inconclusive',
  'evidence.availability':
    'Availability {percent}% at {sites, plural, one {# site} other {# sites}}, measured for {share}% of the time',
  'evidence.manualDrill': 'Manual drill {no} at {site}: {outcome, select, passed {passed} other {failed}}',
  'evidence.drill':
    'Drill {no} at {site}: {outcome, select, passed {passed} failed {failed} other {inconclusive}}',
  'evidence.securityReview':
    'Security review {no} at {site}: {measured, number} of {whole, number} items checked',
  'evidence.tickets': '{count, plural, one {# ticket} other {# tickets}} closed',
  'evidence.earlierTickets':
    '{count, plural, one {# ticket} other {# tickets}} resolved, from earlier records',
  'evidence.upgrade': 'Upgrade {no}: {site} to {version}',
  'evidence.report': 'Service report {period}',
  'evidence.versionPlan': 'Version plan: {product} {version} from {date}',

  'mail.reminder': '{what} for {customer} is due on {due}',
  'mail.overdue': 'Overdue: {what} for {customer} was due on {due}',
  'mail.escalation': 'Escalation: {what} for {customer} is overdue since {due}',
  'mail.text':
    'Contract: {contract} ({customer})\nObligation: {what}\nDue: {due}\nOwner: {owner}\nIt is completed by {evidence}.\n\n{url}',
  'unnamedSite.subject': '[{no}] No contract covers {site}',
  'unnamedSite.text':
    '{site} has opened the {level} ticket {no}: {title}\n\nNo contract in force names this site, so the ticket has no SLA. To cover the site, add it to {contract} or another contract.\n',
  'uncovered.subject': '{no} is not covered: {contract} has ended',
  'uncovered.text':
    '{site} has opened {no} ({level}): {title}\n\nThe term of {contract} ended on {to}. The ticket was accepted without an SLA. Please agree a renewal or a price with the customer.',
  'basis.entered': 'Entered by us',
  'usedWithEntered': '{amount} ({entered} entered by the vendor)',
} as const;
