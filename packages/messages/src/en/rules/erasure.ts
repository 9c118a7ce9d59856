export const erasure = {
  'erasure.personRequired': 'An API key does not identify who is using it. Sign in and do this yourself.',
  'erasure.self': 'You cannot take part in your own erasure. Ask another administrator.',
  'erasure.samePerson': 'Someone other than the requester must confirm, regardless of the account used.',
} as const;
