export const list = {
  'list.lines': '{onePerLine}',
  'list.withRemedy': '{summary} {remedy}',
} as const;
