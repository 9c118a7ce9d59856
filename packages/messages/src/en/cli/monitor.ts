export const monitor = {
  'heading.availability': 'Availability',
  'heading.unknownTime': 'Unknown',
  'monitor.state':
    '{state, select, up {up} degraded {degraded} down {down} maintenance {maintenance} other {unknown}}',
  'monitor.change':
    '{change, select, created {created} updated {updated} removed {removed} other {unchanged}}',
  'monitor.flapping': 'flapping',
  'monitor.disabled': 'disabled',
  'monitor.met': 'met',
  'monitor.missed': 'missed',
  'monitor.heartbeatUrl': 'Shown only once: {url}',
  'monitor.needsSignature': 'Runs once the customer has signed. See "monitor request-signature".',
  'monitor.templateSaved':
    'Saved template {id}. Run "perennial monitor template apply {id}" to update the sites.',
  'monitor.templateRemoved': 'Removed template {id}. Its monitors stay.',
  'monitor.noSites': 'Template {id} does not exist, or no site has its product installed. Name the sites.',
} as const;
