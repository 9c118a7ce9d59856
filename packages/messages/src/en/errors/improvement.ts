export const improvement = {
  'improvement.notFound': 'Improvement action {no} does not exist.',
} as const;
