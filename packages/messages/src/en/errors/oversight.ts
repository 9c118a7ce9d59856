export const oversight = {
  'oversight.involved': 'You worked on ticket {ticket}, so someone else must review it.',
} as const;
