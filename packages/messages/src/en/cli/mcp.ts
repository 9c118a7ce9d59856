export const mcp = {
  standardTitle: '{module}: request recorded by the service desk',
  standardDescription: 'The service desk has recorded this request, and will add the details.',
  proposal:
    'An assistant proposed this title and description. The customer cannot see them until you enter them in the ticket’s details.\n\n{title}\n\n{description}',
  unknownRequester:
    '{email} is not a contact of the customer {customer}. Choose one of its contacts, or leave out the requester.',
  needsNotes:
    'Your role cannot add internal notes, where an assistant’s text waits for review. Open the ticket in the console.',
  noteFailed: 'Ticket {no} is open, but its text was not saved: {cause} Repeat the same call to save it.',
  unreachable: 'Cannot reach Perennial at {url}: {cause}. It is safe to repeat the call.',
} as const;
