export const record = {
  'record.exists': '{id} already exists. Edit it, or choose another ID.',
  'record.ownOnly':
    'Your role may only complete records that are assigned to you. Ask a lead to change {id}.',
  'record.notFound': 'Record {id} does not exist.',
  'record.nothingToChange': 'Give at least one of these fields: {fields}.',
  'record.illegalTransition': 'The state of {id} cannot change from {from} to {to}.',
  'problem.record.illegalTransition': 'Not allowed in the current state of the record',
} as const;
