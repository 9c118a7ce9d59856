export const operate = {
  'operate.promoted': 'The workers of the build {build} now get all tasks.',
  'operate.failed': 'failed: {checks}',
  'operate.notChecked': 'not checked: {checks}',
  'operate.confirmRestore': 'Replace the current data with the backup of {takenAt}? [y/N]',
  'operate.secretAccessKey': 'Secret access key: ',
  'operate.damagedFiles': 'Missing or corrupted attachments: {count}. Restore them from an earlier backup.',
  'operate.unresolved': 'Unresolved items: {count}. Each is listed with what to do.',
  'operate.incompleteBackup':
    'The backup is incomplete. Attachments that the bucket did not serve: {count}. Back up again once it is reachable.',
  'operate.notRestored': 'Nothing was restored.',
  'operate.invitation': 'Open it in a browser to set a password. It works once, until {time}',
  'operate.noInvitation':
    'There is no open invitation. If the administrator cannot sign in, run `perennial recover-admin`.',
  'operate.key': 'Setup key for --key or PERENNIAL_KEY, valid until {time}',
  'operate.upgrades':
    'For upgrades: accept the invitation, and run `perennial login` and `perennial upgrade setup`.',
  'operate.noKey': 'There is no valid setup key. Sign in with `perennial login`.',
  'rotate.master': 'The master key is now {id}. Keys and secrets re-encrypted: {count}.',
  'rotate.oldBackups': 'Earlier backups need the old master key {id}. Keep it as long as you keep them.',
  'rotate.files':
    'The new key is in {current}, and the old one in {retired}. Copy both to a safe place, away from the backups.',
  'rotate.removeOld': 'Now remove the old key from PERENNIAL_MASTER_KEY and restart the processes.',
  'rotate.signing': 'The audit logs have new public keys. Give them to everyone who verifies your bundles:',
  'rotate.backUp': 'Take a new backup: perennial backup',
  'rotate.unreadable':
    'No master key decrypts these values, so they were left unchanged: {values}. Enter them again, or restore them from a backup.',
  'rotate.skipped':
    'The signing key of {vendors} was not rotated, because a restore is not yet acknowledged. Run `perennial audit restored`, then `perennial rotate-keys --only signing`.',
  'operate.vendorCreated': 'Created vendor {vendor}',
  'operate.vendorExists': 'Vendor {vendor} already exists. Nothing was changed.',
  'operate.administrator': 'Administrator: {email}',
  'operate.accountReset': 'Reset the password, second factors and sessions of {email}',
} as const;
