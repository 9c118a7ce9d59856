export const risk = {
  'risk.otherSubject': 'Approval {no} is for something else: {type} {id} {hash}.',
  'risk.otherPolicy': 'Approval {no} was signed under the policy {policy}, but the plan requires {required}.',
  'risk.noSignature': 'Approval {no} has no valid signature.',
} as const;
