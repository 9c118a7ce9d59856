export const report = {
  'digest.subject': 'Service desk digest, {day}',
  'digest.tickets': 'Open tickets, by time to breach',
  'digest.credits': 'Service credits awaiting a decision',
  'digest.approvals': 'Approvals awaiting signatures',
  'digest.none': 'none',
  'digest.paused': 'on hold, or no SLA target',
  'digest.left': '{time} left, due {due}',
  'digest.overdue': '{time} overdue, was due {due}',
  'digest.more': 'and {count} more',
  'digest.awaiting': 'awaiting {missing}',
  'digest.awaitingYou': 'awaiting {missing}; needs your signature',
  'digest.checkpoint': 'Audit checkpoint',
  'digest.keep': 'Keep this email. The line above lets you verify later that the audit log was not altered.',
  'digest.noCheckpoint': 'none yet',
  'digest.unsubscribe':
    'You receive this digest as a lead. To unsubscribe, have `digest: off` set in your entry in the people register.',

  'reportSent.subject':
    '{customer}: quarterly report, {period}{kind, select, correction { (corrected)} other {}}',
  'reportNoContact.subject': 'Signed but not sent: {period} report on {title}',
  'reportNoContact.text':
    'The customer has no contact with an email address. Add one to the customer register, and deliver this report yourself: {command}\n',
  'reportReturned.subject': 'Not sent: {period} report on {title}',
  'reportReturned.rejected': '{by} rejected the report.',
  'reportReturned.expired': 'The report was not signed in time.',
  'reportReturned.action': 'Once this is resolved, request the signatures again: {command} --seal',
} as const;
