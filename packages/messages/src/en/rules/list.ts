export const list = {
  'list.none': 'none',
  'list.items': '{items}',
} as const;
