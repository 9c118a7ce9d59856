export const protection = {
  'backupPolicy.singular': 'Backup policy',
  'backupPolicy.plural': 'Backup policies',
  'drill.singular': 'Drill',
  'drill.plural': 'Drills',
  'securityPolicy.singular': 'Security policy',
  'securityPolicy.plural': 'Security policies',
  'securityReview.singular': 'Security review',
  'securityReview.plural': 'Security reviews',
  'advisory.singular': 'Advisory',
  'advisory.plural': 'Advisories',
  'patchStatus.singular': 'Patch status',
  'patchStatus.plural': 'Patch statuses',
} as const;
