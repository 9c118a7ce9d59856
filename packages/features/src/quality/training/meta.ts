import { authors, everybody } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['document', 'statement'],
  permissions: {
    'training.read': ['lead', 'qa', 'administrator', 'security-administrator', 'auditor'],
    'training.write': ['qa', 'administrator'],
    // The customer's owner sees the trainees at work.
    'training.evaluate': ['lead', 'qa', 'project-manager', 'customer-owner'],
    // Courses and their sessions, and one's own standing in them.
    'course.read': everybody,
    'course.write': ['engineer', 'lead', 'qa', 'project-manager', 'administrator'],
    // Other people's standing.
    'competence.read': [...authors, 'customer-owner', 'auditor'],
  },
  periodicTasks: { sweepTraining: 'reminders' },
});
