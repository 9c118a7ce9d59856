export const preventive = {
  'health-check.singular': 'Health check',
  'health-check.plural': 'Health checks',
  'health-check-plan.singular': 'Health-check plan',
  'health-check-plan.plural': 'Health-check plans',
  'capacity-forecast.singular': 'Capacity forecast',
  'capacity-forecast.plural': 'Capacity forecasts',
  'customization.singular': 'Customization',
  'customization.plural': 'Customizations',
} as const;
