import { readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['capacity', 'monitor', 'protection'],
  permissions: {
    // Health checks, their plans, and capacity forecasts.
    'health-check.read': [...readers, 'administrator', 'auditor'],
    'health-check.write': ['engineer', 'lead'],
  },
  subjects: { healthcheck: '/health-checks/' },
  jobs: {
    'health-check': {
      follows: [{ record: 'health-check', subject: 'healthcheck' }],
      activities: ['stepHealthCheck'],
    },
  },
  periodicGroups: { 'health-check-plans': { everyMs: 60_000 } },
  periodicTasks: {
    syncHealthCheckSchedules: 'health-check-plans',
    escalateMissedChecks: 'health-check-plans',
  },
});
