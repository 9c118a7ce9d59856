export const run = {
  'run.notFound': 'Run {id} does not exist.',
} as const;
