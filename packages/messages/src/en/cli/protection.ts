export const protection = {
  'heading.rpo': 'RPO',
  'heading.rto': 'RTO',
  'heading.lastBackup': 'last good backup',
  'heading.affectedSites': 'affected',
  'heading.unknownSites': 'unknown',
} as const;
