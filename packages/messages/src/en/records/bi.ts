export const bi = {
  'metric-mapping.singular': 'Metric mapping',
  'metric-mapping.plural': 'Metric mappings',
  'metric-mapping-version.singular': 'Mapping version',
  'metric-mapping-version.plural': 'Mapping versions',
  'dashboard.singular': 'Dashboard',
  'dashboard.plural': 'Dashboards',
  'dashboard-report.singular': 'Dashboard report',
  'dashboard-report.plural': 'Dashboard reports',
  'assessment.singular': 'Assessment',
  'assessment.plural': 'Assessments',
} as const;
