export const risk = {
  'risk.state': 'Approval {no} is {approvalState}.',
} as const;
