export const list = {
  'list.none': 'none',
} as const;
