export const labels = {
  'backupPolicy.singular': 'Backup policy',
  'backupPolicy.plural': 'Backup policies',
} as const;

export const errors = {
  'recovery.name': 'Use letters, digits, dots, hyphens and underscores, at most 63.',
  'recovery.path':
    'Use an absolute path of letters, digits, dots, hyphens and underscores, without a final slash.',
  'recovery.duplicateId': 'Two checks have the same id.',
  'recovery.severalStanzas': 'The report has several stanzas ({names}). Set stanza in the backup policy.',
  'recovery.future': 'The time is in the future. Check the clock and the time zone.',
  'recovery.badToken': 'This backup report URL is not valid. Create a new one on the site’s backups page.',
  'recovery.noPolicy': 'Site {site} has no backup policy. Set one with `perennial backup-policy set`.',
} as const;

export const help = {
  'backup-policy': "set the backup policies of customers' sites and report their backups",
  'backup-policy <site>': 'site ID',
  'backup-policy example': 'print an example policy',
  'backup-policy list': "show the state of every site's backups",
  'backup-policy show': "show a site's policy and backups",
  'backup-policy set': "set a site's policy",
  'backup-policy set <file>': 'policy as YAML or JSON',
  'backup-policy set --reason': 'why the policy changes',
  'backup-policy new-url': 'replace the secret URL of the backup job, and print the line that calls it',
  'backup-policy report': "send evidence of a site's backups",
  'backup-policy report --exit-code': 'exit code of the backup job; pgBackRest lists no failed backups',
  'backup-policy report <file>': 'output of `pgbackrest info --output=json`, or a plain report',
} as const;
