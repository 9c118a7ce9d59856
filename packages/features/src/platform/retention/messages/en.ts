export const help = {
  'retention': 'set how long deliveries, original mails and probe results are kept',
  'retention show': 'show the periods and the legal hold',
  'retention preview': 'count what a purge would delete',
  'retention set': 'change the given periods',
  'retention --deliveries': 'days to keep sent notifications (at least 30)',
  'retention --original-mails': 'days to keep mails as they arrived (at least 30)',
  'retention --probe-results': 'days to keep daily probe results (at least 400)',
  'retention hold': 'place a legal hold, which stops the purge',
  'retention release': 'release the legal hold',
} as const;

export const texts = {
  'periods': 'Retention periods',
  'periods.hint':
    'Data of open tickets, of tickets with an SLA breach and of tickets that another record names is always kept.',
  'deliveries': 'Deliveries',
  'deliveries.hint': 'Sent notifications about tickets, and daily digests.',
  'originalMails': 'Original mails',
  'originalMails.hint': 'The .eml file of each received mail. Its text and attachments stay in the ticket.',
  'probeResults': 'Probe results',
  'probeResults.hint':
    'Daily roll-ups of the monitors. Single results are kept for 14 days. Availability is not affected.',
  'period.days': '{days} days',
  'period.unlimited': 'Unlimited',
  'period.field': 'Days to keep',
  'period.hint': 'At least {min}. If left empty: {unset}.',
  'change': 'Change',
  'change.title': 'Change the retention period: {kind}',
  'save': 'Save',
  'preview': 'Preview',
  'preview.count': '{removable} to delete, {protected} expired but still needed',
  'preview.hint': 'Deleted data can be recovered only from a backup.',
  'hold': 'Legal hold',
  'hold.none': 'None',
  'hold.hint':
    'During a dispute or an inspection, a legal hold keeps every record and file from being purged or erased, and upgrade backups at sites too.',
  'hold.active': 'A legal hold is in place, so nothing is purged.',
  'hold.place': 'Place a hold',
  'hold.release': 'Release the hold',
  'hold.releaseHint': 'The next daily purge deletes the data that has expired meanwhile.',
  'cli.days': 'Enter a number of days, or off.',
} as const;
