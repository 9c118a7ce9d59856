export const loadOnly = {
  'loadOnly.unused': 'A load-only plan has no cutover, so {setting} would never be used.',
  'loadOnly.unused.remedy': 'Remove it, or remove loadOnly.',
} as const;
