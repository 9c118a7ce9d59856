export const credit = {
  'credit.final': 'A service credit that is {creditState} cannot be changed.',
  'credit.notAllowed': 'Cannot {command} a service credit that is {creditState}. Allowed: {allowed}.',
  'credit.invoiceRequired': 'Give the invoice number, or set `nextFee: true`.',
  'credit.feeMissing': 'A credit clause is a percentage of the fee, but the contract has no fee.',
  'credit.notFound': 'Service credit {id} does not exist.',
} as const;
