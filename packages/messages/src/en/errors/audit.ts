export const audit = {
  'audit.nothingLost': 'The audit log holds all {size} events of this checkpoint. Nothing is lost.',
  'audit.lossRecorded': 'This loss is already recorded by the event at leaf {leaf}.',
  'audit.badCheckpoint':
    'The checkpoint is not signed with the key of this audit log. Send it unchanged, as text or base64.',
  'audit.noMasterKey': 'The audit log is not signed, because PERENNIAL_MASTER_KEY is not set.',
  'audit.restoreUnacknowledged':
    'The audit log is not being signed, because the store was restored from an older backup. A security administrator must run `perennial audit restored --reason TEXT`.',
  'audit.noCheckpoint': 'The audit log has no checkpoint yet.',
  'audit.checkpointRequired': 'This installation keeps no checkpoint. Send the newest one that you have.',
  'audit.noEvents': 'There are no audit events for {stream}.',
} as const;
