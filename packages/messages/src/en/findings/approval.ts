export const approval = {
  'approval.notFound': 'Approval {no} does not exist.',
} as const;
