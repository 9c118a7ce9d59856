export const upgrade = {
  'upgrade.notFound': 'Upgrade {no} does not exist.',
  'upgrade.siteNotFound': 'Upgrade {no} has no site {site}.',
  'upgrade.notConfigured': 'Upgrades are not configured on this installation.',
  'upgrade.pastRetention':
    '{upgrade} can no longer be rolled back at {site}: files that it needs were removed after the retention period. Fix forward with a new upgrade.',
  'upgrade.newerInstalled':
    'Sites have since been upgraded again: {sites}. This upgrade can roll back only from {version}, so roll back the later upgrade first.',
  'upgrade.nothingToRollBack': 'No site there has its version from this upgrade.',
} as const;
