export const audit = {
  'audit.verified':
    'Verified {count, plural, one {# event} other {# events}}{unsealed, plural, =0 {} other {; # not yet signed into the log}}.',
  'audit.trustNeedsBundle': '--trust can be used only with --bundle.',
  'audit.failed': 'Verification failed',
  'audit.notEmpty': '{out} is not empty. Name a new folder with --out.',
  'audit.incomplete': 'The bundle is incomplete or damaged: {cause}',
  'audit.exported': '{out}: {count} files\nTo verify it: perennial audit verify --bundle {out}',
  'audit.undecided': 'Cannot verify the bundle',
  'audit.noFolder': 'the folder {folder} does not exist',
  'audit.bundleVerified': 'Verified {events} events of {owner} in {period}. The log has {size} events.',
  'audit.compareKey': 'Signed by {key}. Compare this key with the one you were given.',
} as const;
