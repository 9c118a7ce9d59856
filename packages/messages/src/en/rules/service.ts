export const service = {
  'service.numberConflict':
    'This number belongs to different records in the store and in Temporal, probably after a restore. An operator must run `perennial reconcile`.',
} as const;
