export const audit = {
  'audit.nothingLost': 'The audit log holds all {size} events of this checkpoint. Nothing is lost.',
  'audit.lossRecorded': 'This loss is already recorded by the event at leaf {leaf}.',
  'audit.badCheckpoint':
    'The checkpoint is not signed with the key of this audit log. Send it unchanged, as text or base64.',
} as const;
