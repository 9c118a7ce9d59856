export const regulation = {
  'singular': 'Regulation change',
  'plural': 'Regulation changes',
  'field.title': 'Title',
  'field.source': 'Source',
  'field.effectiveOn': 'Effective date',
} as const;
