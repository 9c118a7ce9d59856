export const person = {
  'person.notFound': 'Person {person} does not exist.',
  'person.noSuchAccount': '{person} has no such account.',
  'person.severalAccounts': '{person} has several accounts. Name one in `account`: {accounts}.',
  'person.emailRequired': 'The master data has no email address for {person}. Give one.',
  'person.emailTaken': '{email} already has an account. Reset it, or use another address.',
  'person.resetSelf': 'You cannot reset your own account. Ask another administrator.',
  'person.nothingToConfirm': '{person} can already sign. There is nothing to confirm.',
  'person.confirmerInvolved':
    'Someone other than the account holder and the person who reset it must confirm.',
  'person.trainingInFuture': 'The date of a completed course cannot be in the future.',
  'person.ownTraining': 'You cannot record your own training.',
  'person.deactivated': '{person} is deactivated. Reactivate them first.',
  'person.deactivateSelf': 'You cannot deactivate or reactivate yourself. Ask another administrator.',
  'person.linkNotShown': '{person} already has an account, so a new link can only be sent by email.',
} as const;
