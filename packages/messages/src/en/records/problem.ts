export const problem = {
  'singular': 'Problem',
  'plural': 'Problems',
} as const;
