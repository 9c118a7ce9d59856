export const operate = {
  'operate.promoted': 'The workers of the build {build} now get all tasks.',
  'operate.failed': 'failed: {checks}',
  'operate.notChecked': 'not checked: {checks}',
  'operate.confirmRestore': 'Replace the current data with the backup of {takenAt}? [y/N]',
  'operate.notRestored': 'Nothing was restored.',
  'operate.invitation': 'Open it in a browser to set a password. It works once, until {time}',
  'operate.noInvitation':
    'There is no open invitation. If the administrator cannot sign in, run `perennial recover-admin`.',
  'operate.key': 'Setup key for --key or PERENNIAL_KEY, valid until {time}',
  'operate.noKey': 'There is no valid setup key. Sign in with `perennial login`.',
  'operate.vendorCreated': 'Created vendor {vendor}',
  'operate.vendorExists': 'Vendor {vendor} already exists. Nothing was changed.',
  'operate.administrator': 'Administrator: {email}',
  'operate.accountReset': 'Reset the password, second factors and sessions of {email}',
} as const;
