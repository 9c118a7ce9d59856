export const role = {
  'role.trainingRequired':
    'The role {role} needs a valid training record for the course {course}. Add one with `perennial user training` or POST /v1/training.',
  'role.selfGrant': 'You cannot grant a role to yourself. Ask another administrator.',
  'role.exclusive':
    '{person} has the role {held}, which cannot be combined with {role} (separation of duties). Revoke it first.',
  'role.list': '{role}',
  'role.vendorPerson': '{person} belongs to the vendor. Grant a vendor role.',
  'role.customerPerson': '{person} belongs to the customer {customer}. Grant a customer role.',
  'role.expiry': 'Must be after `from`, in the future, and at most a year ahead.',
  'role.grantNotFound': '{person} has no role grant {grant}.',
} as const;
