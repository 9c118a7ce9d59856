export const proof = {
  'proof.trailOnly':
    'The report was compared with the audit trail only. To check a copy, run: perennial migrate report {no} --verify FILE',
  'proof.rolledBack': 'The old system is in service again, so the rows can no longer be compared. {remedy}',
  'proof.aborted': 'The migration was aborted and its load was undone. {remedy}',
  'proof.otherHash': 'The report does not match the hash in the audit trail.',
  'proof.trailBroken': 'The audit trail of the report is broken at {at}: {why}',
} as const;
