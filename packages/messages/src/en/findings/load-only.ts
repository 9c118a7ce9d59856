export const loadOnly = {
  'loadOnly.notInService': 'notInService needs a run that ends with a signed reconciliation.',
  'loadOnly.notInService.remedy': 'Set loadOnly: true, or remove notInService.',
  'loadOnly.unused': 'A load-only plan has no cutover, so {setting} would never be used.',
  'loadOnly.unused.remedy': 'Remove it, or remove loadOnly.',
} as const;
