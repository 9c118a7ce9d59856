export const list = {
  'list.sentences': '{sentences}',
} as const;
