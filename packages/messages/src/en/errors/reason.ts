export const reason = {
  'reason.encoding': 'Percent-encode the {header} header as UTF-8, such as %E6%97%A7.',
  'reason.repeated': 'Give the reason once, in {header} or in ?reason=.',
  'reason.required': 'Give a reason.',
} as const;
