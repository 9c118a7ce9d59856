export const metric = {
  'tickets-opened.name': 'Tickets opened',
  'tickets-opened.definition':
    'Tickets opened in the period, including imported ones and those cancelled later. Not counted: tickets that belong to other work, such as a migration',
  'tickets-opened.formula': 'Number of "opened" events in the period',
  'tickets-resolved.name': 'Tickets resolved',
  'tickets-resolved.definition': 'Tickets resolved in the period and not reopened by its end',
  'tickets-resolved.formula':
    'Tickets whose last "resolved" event is in the period, with no "reopened" after it',
  'backlog.name': 'Backlog',
  'backlog.definition': 'Tickets neither resolved nor cancelled at the end of the period',
  'backlog.formula': 'Number of unresolved tickets at the end of the period',
  'backlog-age.name': 'Backlog age',
  'backlog-age.definition': 'How long the backlog tickets have been open',
  'backlog-age.formula': 'End of period − opened; mean, median, 90th percentile',
  'sla-attainment.name': 'SLA attainment',
  'sla-attainment.definition':
    'Share of the SLA targets due in the period that were met; no value if none was due',
  'sla-attainment.formula': 'Met ÷ (met + breached), rounded down',
  'first-response-time.name': 'First response time',
  'first-response-time.definition':
    'Elapsed time from opening to first response, for tickets first responded to in the period',
  'first-response-time.formula': 'First response − opened; mean, median, 90th percentile',
  'resolution-time.name': 'Resolution time',
  'resolution-time.definition':
    'Elapsed time from opening to resolution, less time waiting for the customer, for tickets resolved in the period',
  'resolution-time.formula': 'Resolved − opened − waiting for the customer; mean, median, 90th percentile',
  'handling-efficiency.name': 'Ticket handling efficiency',
  'handling-efficiency.definition': "Share of the period's workload that was resolved",
  'handling-efficiency.formula': 'Resolved ÷ (resolved + backlog at the end)',
  'first-contact-resolution.name': 'First-contact resolution',
  'first-contact-resolution.definition':
    'Share of resolved tickets with no further customer message before resolution and no reopening',
  'first-contact-resolution.formula':
    'Resolved tickets with no earlier customer message and no "reopened" ÷ resolved',
  'reopen-rate.name': 'Reopen rate',
  'reopen-rate.definition': "Share of the period's resolutions that were reopened",
  'reopen-rate.formula':
    'Resolutions in the period that were reopened within it ÷ all resolutions in the period',
  'faults-by-class.name': 'Incidents by category',
  'faults-by-class.definition': 'Incidents and alerts reported in the period, by defect category',
  'faults-by-class.formula': 'Count by category; those still unclassified are listed separately',
  'faults-by-module.name': 'Incidents by module',
  'faults-by-module.definition': 'Incidents and alerts reported in the period, by module',
  'faults-by-module.formula': 'Count by module, in descending order',
  'change-success-rate.name': 'Change success rate',
  'change-success-rate.definition':
    'Share of the implemented changes that ended in the period and were not rolled back',
  'change-success-rate.formula': 'Closed ÷ (closed + rolled back)',
  'rollback-success-rate.name': 'Rollback success rate',
  'rollback-success-rate.definition':
    "Share of the period's rollbacks that were verified to restore the previous state; an unverified one counts as a failure",
  'rollback-success-rate.formula': 'Verified rollbacks ÷ attempted rollbacks',
  'change-lead-time.name': 'Change lead time',
  'change-lead-time.definition':
    'Time from opening to completion of the changes closed in the period; for a site upgrade, from the approval of its plan',
  'change-lead-time.formula':
    'Closed − opened (for an upgrade: plan approved); mean, median, 90th percentile',
  'satisfaction.name': 'Customer satisfaction',
  'satisfaction.definition': 'Ratings that customers themselves give, on tickets and in surveys',
  'satisfaction.formula': 'Ratings of 4 and 5 ÷ all ratings',
  'service-credits.name': 'Service credits',
  'service-credits.definition':
    'Credits for breached SLA targets that were due in the period, excluding void ones',
  'service-credits.formula': 'Sum of the credits after caps',
  'entitlement-use.name': 'Service usage',
  'entitlement-use.definition':
    'Used, reserved and remaining amounts of each service covered by the annual fee, in its own period',
  'entitlement-use.formula': 'Used + reserved + remaining = entitlement',
  'services-used.name': 'Services used at list price',
  'services-used.definition': 'The period’s work, at contract rates, excluding services without a rate',
  'services-used.formula': 'Sum of the usage of each piece of work × its rate',

  'source.events': 'Ticket events',
  'source.clocks': 'SLA clocks of tickets',
  'source.changes': 'Change register',
  'source.changesAndApprovals': 'Change register, approvals of upgrade plans',
  'source.ratings': 'Ticket ratings and surveys',
  'source.credits': 'Service credit records',
  'source.entitlements': 'Entitlements of the contract',
  'source.usage': 'Service usage of tickets',
} as const;
