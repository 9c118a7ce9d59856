export const ticket = {
  'ticket.notStored': 'Workflow {workflowId} accepted the command, but its ticket is missing from the store.',
  'ticket.numberFormat': 'Use a ticket number, such as T-1001.',
  'ticket.notFound': 'Ticket {no} does not exist.',
} as const;
