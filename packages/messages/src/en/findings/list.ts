export const list = {
  'list.labelled': '{name}: {cause}',
  'list.lines': '{onePerLine}',
  'list.withRemedy': '{summary} {remedy}',
} as const;
