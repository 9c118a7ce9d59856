export const list = {
  'list.labelled': '{name}: {cause}',
} as const;
