export const prevention = {
  'tab.status': 'Status',
  'tab.monitors': 'Monitors',
  'tab.availability': 'Availability',
  'tab.interfaces': 'Interfaces',
  'tab.healthChecks': 'Health checks',
  'tab.assessments': 'Assessments',
  'tab.capacity': 'Capacity',
  'tab.backups': 'Backups',
  'tab.drills': 'Drills',
  'tab.reviews': 'Security reviews',
  'tab.advisories': 'Advisories',
  'tab.customizations': 'Customizations',
} as const;
