export const oversight = {
  'oversight.involved': 'You worked on ticket {ticket}, so someone else must review it.',
  'oversight.noteRequired': 'Describe what you reviewed and what you found.',
  'oversight.notSampled': 'Ticket {ticket} is not in the sample of {period}. See the review queue.',
} as const;
