export const reason = {
  'reason.required': 'Give a reason.',
} as const;
