export const checkSet = {
  'checkSet.notFound': 'Check set {no} does not exist.',
  'checkSet.tooMany': 'A site can have at most {max} checks.',
} as const;
