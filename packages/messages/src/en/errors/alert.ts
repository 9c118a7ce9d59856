export const alert = {
  'alert.partlyAccepted': '{accepted} of {total} alerts were accepted. {cause}',
} as const;
