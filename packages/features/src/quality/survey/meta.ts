import { authors, readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['training'],
  permissions: {
    'survey.read': [...readers, 'administrator', 'auditor'],
    'survey.results': [...authors, 'customer-owner', 'auditor'],
    'survey.write': ['lead', 'qa', 'project-manager', 'administrator'],
    'survey.answer': ['customer', 'customer-owner'],
  },
  errors: { 'survey.answered': 409, 'survey.closed': 409 },
  periodicTasks: { sweepSurveys: 'reminders' },
});
