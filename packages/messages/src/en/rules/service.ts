export const service = {
  'service.numberConflict':
    'This number belongs to different records in the store and in Temporal, probably after a restore. An operator must run `perennial reconcile`.',
  'service.workflowBehind':
    'Nothing was saved, because the record’s workflow is out of date. It is being restarted; retry in a minute.',
} as const;
