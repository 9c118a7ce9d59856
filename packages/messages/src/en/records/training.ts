export const training = {
  'document.singular': 'Controlled document',
  'document.plural': 'Controlled documents',
  'course.singular': 'Course',
  'course.plural': 'Courses',
  'training-session.singular': 'Training session',
  'training-session.plural': 'Training sessions',
  'assignment.singular': 'Assignment',
  'assignment.plural': 'Assignments',
  'survey.singular': 'Survey',
  'survey.plural': 'Surveys',
  'survey-plan.singular': 'Survey plan',
  'survey-plan.plural': 'Survey plans',
} as const;
