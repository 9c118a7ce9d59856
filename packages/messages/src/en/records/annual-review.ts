export const annualReview = {
  'singular': 'Annual review',
  'plural': 'Annual reviews',
} as const;
