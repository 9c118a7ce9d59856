export const key = {
  'key.approverRole': 'An API key cannot have the role {role}. Approvers must sign in personally.',
  'key.securityAdministratorOnly':
    'Only a security administrator can create keys with the role {role}. Ask one, or choose another role.',
  'key.forYourself': 'You cannot create a key with the role {role} for yourself. Ask someone else.',
  'key.customer': 'The roles customer and customer-owner need a customer. Other roles must not have one.',
  'key.notFound': 'API key {id} does not exist.',
  'key.ended': 'API key {id} is revoked or expired, so it cannot be rotated. Create a new one.',
  'key.notRotatable': 'API key {id} is a set-up key or a calendar address, which cannot be rotated.',
  'key.signInRequired': 'An API key cannot do this in a person’s name. Sign in yourself.',
  'key.notAuthorised':
    'An API key cannot do this in a person’s name. Sign in yourself, or ask the customer’s owner to authorise key {id}.',
} as const;
