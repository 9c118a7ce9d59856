export const protection = {
  backupPolicy: { singular: 'Backup policy', plural: 'Backup policies' },
  drill: { singular: 'Drill', plural: 'Drills' },
  securityPolicy: { singular: 'Security policy', plural: 'Security policies' },
  securityReview: { singular: 'Security review', plural: 'Security reviews' },
  advisory: { singular: 'Advisory', plural: 'Advisories' },
  patchStatus: { singular: 'Patch status', plural: 'Patch statuses' },
};
