export const contractYear = {
  'singular': 'Contract year',
  'plural': 'Contract years',
} as const;
