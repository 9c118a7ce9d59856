export const errors = {
  'collector.none': '{site} has no collectors. Switch them on in its product file, and connect the site',
} as const;

export const help = {
  'evidence': 'evidence that was collected at a ticket’s site',
  'evidence <no>': 'ticket number',
  'evidence --raw': 'also print the raw output',
  'evidence show': 'show the findings and the timeline',
  'evidence collect': 'collect now, and wait for the findings',
} as const;

export const texts = {
  'title': 'Evidence from {site}',
  'collect': 'Collect now',
  'again': 'Collect again',
  'running': 'Collecting…',
  'none': 'Nothing has been collected yet.',
  'collectedAt': 'Collected {at}',
  'shared': 'Shared with {tickets}',
  'guessed': 'The ticket’s site is not confirmed.',
  'otherSite': 'The ticket is no longer at this site.',
  'timeline': 'Timeline',
  'output': 'Raw output',
  'expired': 'The raw output was deleted after {days} days.',
  'earlier': 'Earlier: {site}, {at}',
  'labelled': '{name}: {text}',
  'normal': 'nothing unusual',
  'kind.blocking': 'Database locks',
  'kind.slow': 'Slow statements',
  'kind.log': 'Log',
  'kind.disk': 'Disk',
  'kind.version': 'Version',
  'anomaly.prepared':
    'A prepared (XA) transaction without a session has blocked {count, plural, one {# session} other {# sessions}} since {since}',
  'anomaly.blocking':
    'Database session {session} has blocked {count, plural, one {# other} other {# others}} since {since}',
  'idleBlocker': '{text}. It is idle, in a transaction that began {at}',
  'anomaly.waiting':
    '{count, plural, one {# database session is} other {# database sessions are}} waiting for a lock, the first since {since}',
  'anomaly.idle':
    '{count, plural, one {# transaction is} other {# transactions are}} open but idle, the first since {since}',
  'anomaly.slow':
    '{count, plural, one {# slow statement is} other {# slow statements are}} running, the first since {since}',
  'anomaly.errors': 'The end of the log has {count, plural, one {# error} other {# errors}} since {since}',
  'undatedErrors': 'The end of the log has {count, plural, one {# error} other {# errors}} of unknown date',
  'anomaly.disk': 'A disk is {count}% full',
  'anomaly.version': 'The installed version is not the registered one',
  'gap.unsigned': 'not collected, because the customer has not signed this in the site’s check set',
  'gap.agentOffline': 'not collected, because the site agent is offline or does not respond',
  'gap.agentOutdated': 'not collected, because the site agent is too old. Update it',
  'gap.agentRefused': 'not collected, because the site agent is too old or is pinned to another check set',
  'gap.timeout': 'timed out',
  'gap.failed': 'the collector failed',
  'gap.privilege': 'could not see other sessions, because the database account lacks a privilege',
  'gap.holderHidden':
    'could not see who holds the lock. Check the privileges and lock views that the manual lists',
  'gap.tooMany': 'the server has too many sessions to read them all',
  'gap.noFile': 'the file is missing or unreadable',
  'gap.longLine': 'the last line is too long to be masked safely, and was left out',
  'notExamined': 'Database locks and slow statements were not examined',
  'began':
    '{kind, select, idle {A transaction went idle} slow {A slow statement began} errors {First recent error in the log} other {Sessions began to wait for a lock}}',
  'opened': 'Ticket opened',
  'monitor.down': 'Monitor {name} went down',
  'monitor.degraded': 'Monitor {name} became degraded',
  'monitor.up': 'Monitor {name} recovered',
  'monitor.took': 'Monitor {name} responded in {ms} ms',
  'history.change': 'Change {no}: {what}',
  'history.upgrade': 'Upgrade {no}: {what}',
  'history.migration': 'Migration {no}: {what}',
  'history.fix': 'Fix in {no}: {what}',
} as const;
