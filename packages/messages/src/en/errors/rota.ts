export const rota = {
  'rota.notFound': 'Rota {id} does not exist.',
  'rota.inContract':
    'Cannot retire rota {id}: these contracts escalate to it: {contracts}. Amend them first.',
  'rota.past': 'This period is already over.',
  'rota.tooFar': 'The period must end within a year.',
  'rota.tooMany': 'A rota can have at most {max} overrides that are not over.',
  'rota.notYours':
    'You can hand over or swap your own shifts, and take over a shift of your rota. Ask a lead for other changes.',
  'rota.samePerson': 'Choose the shifts of two different people.',
  'rota.notOnCall': '{person} is not on call for the whole period from {from} to {to}. Reload the schedule.',
  'rota.noOverride': 'This override does not exist any more. Reload the schedule.',
  'rota.notStaff': '{person} is not an active member of staff who can work on tickets.',
  'rota.busy': 'The rota was changed at the same moment. Reload the schedule and try again.',
  'rota.feedNeedsPerson':
    'Only a person can have a calendar feed. Sign in, or use a key that acts as a person.',
  'rota.noFeed': 'This calendar address is not valid. Create a new one on the On-call page.',
} as const;
