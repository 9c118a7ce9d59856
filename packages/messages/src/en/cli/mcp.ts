export const mcp = {
  standardDescription: 'The service desk has recorded this request, and will add the details.',
  proposal:
    'An assistant wrote this description. The customer cannot see it until you enter it in the ticket’s details.\n\n{description}',
  chooseOne: '“{typed}” does not name exactly one of these: {choices}.',
  needsNotes:
    'Your role cannot add internal notes, where an assistant’s text waits for review. Open the ticket in the console.',
  noteFailed: 'Ticket {no} is open, but its text was not saved: {cause} Repeat the same call to save it.',
  unreachable: 'Cannot reach Perennial at {url}: {cause}. It is safe to repeat the call.',
} as const;
