export const upgrade = {
  'upgrade.notFound': 'Upgrade {no} does not exist.',
  'upgrade.siteNotFound': 'Upgrade {no} has no site {site}.',
  'upgrade.notConfigured': 'Upgrades are not configured on this installation.',
  'upgrade.pastRetention':
    '{upgrade} can no longer be rolled back at {site}: files that it needs were removed after the retention period. Fix forward with a new upgrade.',
  'upgrade.newerInstalled':
    'Sites have since been upgraded again: {sites}. This upgrade can roll back only from {version}, so roll back the later upgrade first.',
  'upgrade.nothingToRollBack': 'No site there has its version from this upgrade.',
  'upgrade.noteRequired': 'Say in the note what went wrong, or why you are correcting the result.',
  'upgrade.versionRequired': 'Enter the version that the application shows.',
  'upgrade.locationRequired': 'Enter where the backup is.',
  'upgrade.fileRequired': 'Upload the query’s result as a CSV or Excel file.',
  'upgrade.fileUnexpected': 'This step takes no result file. Attach the file as evidence instead.',
  'upgrade.sameFile':
    '{name} is a file that was already uploaded for an earlier step. Run the query again, and upload its new result.',
  'upgrade.confirmFresh':
    '{name} is identical to an earlier upload. Confirm that you exported it again just now, or upload a new export.',
  'upgrade.notAnnounced': '{no} has no schedule yet. Postpone the site once the rehearsal has passed.',
  'upgrade.postponeRange':
    '{until} is in the past or more than a year away. Enter a date within the next year.',
  'upgrade.noSlot':
    '{site} has no maintenance window from {until} on that is long enough. Check its windows and freezes.',
} as const;
