export const contract = {
  'contract.noneInForce':
    'Customer {customer} has no contract in force today. Add one with `perennial contract apply` or PUT /v1/contracts.',
  'contract.notFound': 'Contract {contract} does not exist.',
} as const;
