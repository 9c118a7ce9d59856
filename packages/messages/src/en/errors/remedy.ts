export const remedy = {
  'remedy.listSites': 'Use a site from `perennial register list sites`.',
} as const;
