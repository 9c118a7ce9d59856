export const encoding = {
  'encoding.target': 'The target uses the encoding {encoding}, which cannot store every character.',
  'encoding.unknown': 'The source ({encoding}) does not declare its text encoding.',
  'encoding.mismatch': 'The source uses {own}. Read as {encoding}, every non-ASCII character would be wrong.',
  'encoding.misread':
    '{unread} of {texts} sampled values of "{table}"."{column}" cannot be read as {encoding}.',
  'encoding.misreadMore':
    '{first} The same applies to {count, plural, one {# more column} other {# more columns}}.',
} as const;
