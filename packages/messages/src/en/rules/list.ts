export const list = {
  'list.labelled': '{name}: {cause}',
  'list.clauses': '{clauses}',
  'list.none': 'none',
} as const;
