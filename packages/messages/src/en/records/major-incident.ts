export const majorIncident = {
  'singular': 'Major incident',
  'plural': 'Major incidents',
  'field.title': 'Title',
  'field.summary': 'Summary',
  'state.open': 'Ongoing',
  'state.resolved': 'Resolved',
} as const;
