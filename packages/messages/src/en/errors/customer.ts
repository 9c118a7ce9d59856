export const customer = {
  'customer.notFound': 'Customer {customer} does not exist.',
  'customer.addFirst': 'Customer {customer} does not exist. Add it to the master data first.',
} as const;
