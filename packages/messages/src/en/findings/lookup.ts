export const lookup = {
  'lookup.keyLength': 'A lookup in "{table}" needs {needed} key columns ({columns}), but {given} are given.',
} as const;
