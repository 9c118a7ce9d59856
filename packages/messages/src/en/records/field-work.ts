export const fieldWork = {
  'visit.singular': 'Visit',
  'visit.plural': 'Visits',
  'remote-session.singular': 'Remote session',
  'remote-session.plural': 'Remote sessions',
} as const;
