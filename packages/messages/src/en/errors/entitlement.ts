export const entitlement = {
  'entitlement.requestMismatch': 'The request for extra entitlement conflicts with an earlier one.',
  'entitlement.hours': '{hours} hours',
  'entitlement.notIncluded': 'The contract does not include the service {service}.',
  'entitlement.left': 'The service {service} has {free} of {limit} left in {period}.',
  'entitlement.otherApproval':
    'Approval {no} for another amount is in progress. Send this again once it is decided.',
  'entitlement.approvalRequested':
    'Approval {no} has been requested. Send this again once it is signed (`perennial approve {no}`).',
  'entitlement.lowerEstimate': 'Estimate at most {amount}.',
  'entitlement.remedy':
    'Close or cancel tickets or runs that hold units, wait for the next period, or amend contract {contract}.',
  'entitlement.seeUsage': 'The contract’s page in the console shows what is used: /contracts/{contract}',
  'entitlement.exhausted': '{left} {remedies}',
  'entitlement.workEndsEarly': 'The work ends before it begins. Swap the two times.',
  'entitlement.badUnits': '{units} is not a valid number of units. Use a whole number, 0 or more.',
  'entitlement.wrongCounter': 'The reservation belongs to {counter}, not to {key}.',
  'entitlement.whichRequest':
    'Which of the customer’s open requests ordered this work: {requests}? Name it with --ticket (API: ticket), or answer none.',
  'entitlement.wrongRequest':
    '{ticket} is not an open service request of the kind {category} for a customer of this plan.',
  'entitlement.notInForce': 'Contract {contract} does not cover this customer on that day.',
  'entitlement.nothingToSign': 'No recalculation of contract {contract} waits for a signature.',
} as const;
