export const labels = {
  'siteRetention.singular': 'Backup retention',
  'siteRetention.plural': 'Backup retention',
} as const;

export const errors = {
  'siteRetention.ownGate': 'Perennial requests this approval itself, when a site’s safety copies expire.',
  'siteRetention.noSignedPlan': 'No upgrade plan of this site has been signed yet, so nothing was removed.',
} as const;

export const summary = {
  'title': 'Delete old safety copies at {site}',
  'request':
    'Please allow us to delete {count, plural, one {# copy} other {# copies}} of your data, to free disk space. The retention period of {days, plural, one {# day} other {# days}} has passed.',
  'statement':
    'I agree that these safety copies at {site} are deleted permanently, with any discarded data in them:',
  'copy': 'The copy of {time}, made before upgrade {upgrade} was rolled back, is deleted.',
  'time': 'Usually within a day of your signature. Your system stays online, and its data does not change.',
  'risk':
    'Entries that a rollback discarded may exist only in these copies. They cannot be recovered afterwards.',
  'unchecked': 'We have not checked whether those entries were entered again.',
  'refusal': 'The copies are kept. You are not asked about them again unless the retention period changes.',
} as const;

export const texts = {
  'title': 'Backup retention',
  'on': 'Kept for {days, plural, one {# day} other {# days}}. The last {upgrades, plural, one {upgrade stays} other {# upgrades stay}} reversible.',
  'off': 'Retention is off for this site, so nothing is removed.',
  'none': 'No upgrade has recorded a backup or an artifact here.',
  'problems': 'The last cleanup was incomplete',
  'upgrade': 'Upgrade',
  'kind': 'Kind',
  'state': 'State',
  'location': 'Location',
  'kind.backup': 'Backup',
  'kind.safetyCopy': 'Safety copy',
  'kind.artifacts': 'Artifacts',
  'kind.listings': 'Comparison listings',
  'state.off': 'Kept: retention is off',
  'state.legalHold': 'Kept during the legal hold',
  'state.unmanaged': 'Not managed by Perennial',
  'state.unresolved': 'Kept: an upgrade is open or did not end cleanly',
  'state.reversible': 'Kept for a rollback, until later upgrades replace it',
  'state.newest': 'Kept for drills, until there is a newer backup',
  'state.recent': 'Kept until {time}',
  'state.needsConsent': 'Expired: the customer’s owner will be asked',
  'state.awaitingConsent': 'Waiting for the customer’s owner',
  'state.refused': 'Kept: the customer’s owner did not agree',
  'state.due': 'Due for the next daily cleanup',
  'state.removed': 'Removed on {time}',
} as const;
