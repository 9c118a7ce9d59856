export const record = {
  'page.records': 'Records',
  'record.add': 'Add',
  'record.complete': 'Complete',
  'record.update': 'Update',
  'record.reason': 'Outcome, or reason for the change',
  'record.overdue': 'Overdue',
  'record.empty': 'No records',
  'record.openedAt': 'Created',
  'record.closedAt': 'Closed',
  'record.outcome': 'Outcome',
} as const;
