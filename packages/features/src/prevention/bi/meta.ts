import { authors, readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    // Metrics on a customer's ERP data, and the rows behind them.
    'dashboard.read': readers,
    'dashboard.write': readers,
    // Change a dashboard that a colleague has shared.
    'dashboard.manage': ['lead', 'project-manager', 'customer-owner'],
    'metric-mapping.read': [...authors, 'auditor'],
    'metric-mapping.write': ['engineer', 'lead'],
  },
  jobs: {
    'dashboard-delivery': { follows: [{ record: 'dashboard' }], activities: ['deliverDashboard'] },
  },
});
