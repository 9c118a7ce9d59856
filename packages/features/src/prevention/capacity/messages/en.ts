export const labels = {
  'capacity-forecast.singular': 'Capacity forecast',
  'capacity-forecast.plural': 'Capacity forecasts',
} as const;

export const errors = {
  'capacity.resource': 'A resource is disk, database or users, optionally with a name, such as disk-data.',
  'capacity.probe': 'Samples are collected with sql, promql, disk or command.',
  'capacity.tooMany': 'A site can have at most {max} resources.',
  'capacity.time': 'A sample must be from the last {days} days, and not from the future.',
} as const;

export const help = {
  'capacity': 'record and forecast disk space, database size and users',
  'capacity <site>': 'site ID',
  'capacity --site': 'only this site',
  'capacity <resource>': 'disk, database or users, or a named one such as disk-data',
  'capacity list': 'list the forecasts',
  'capacity show': 'show a forecast and its newest samples',
  'capacity add': 'add a sample',
  'capacity --value': 'amount in use, such as 120GB or 45',
  'capacity --max': 'the limit',
  'capacity --at': 'when it was measured',
  'capacity --replace': 'replace that day’s value',
  'capacity set': 'set the limit, the lead time or the daily collection',
  'capacity --lead-days': 'open a ticket this many days before the limit',
  'capacity --sql': 'query that returns the value and, optionally, the limit',
  'capacity --disk': 'folder whose disk the site agent measures',
  'capacity --promql': 'PromQL query that returns the value',
  'capacity --script': 'script that prints the value and, optionally, the limit',
} as const;

export const pages = {
  'save': 'Save',
  'resource': 'Resource',
  'used': 'In use',
  'limit': 'Limit',
  'forecast': 'Forecast',
  'range': 'Range',
  'ticket': 'Ticket',
  'growth': 'Growth per day',
  'since': 'Based on samples since',
  'sampledOn': 'Newest sample',
  'leadDays': 'Lead time (days)',
  'between': '{earliest} to {latest}',
  'orLater': '{earliest} or later',
  'chart': 'Use and forecast of {name}',
  'capacity.empty': 'No capacity samples yet',
  'capacity.emptyHint':
    'A health-check plan collects each database’s size daily. Disks and licensed users need a query, a script or samples of their own. A forecast needs 14 days.',
  'capacity.add': 'Add a resource',
  'capacity.settings': 'Settings',
  'capacity.sample': 'Add a sample',
  'capacity.at': 'Measured at',
  'capacity.replace': 'Replace that day’s value',
  'capacity.unit': 'In GB, or a number of users',
  'capacity.resourceHint': 'disk, database or users, or a named one such as disk-data',
  'capacity.probeHint': 'Runs once a day, and returns the value (bytes or users) and, optionally, the limit.',
  'capacity.failed': 'The last collection failed: {error}',
} as const;

/** Health checks report forecasts in the same words. */
export const forecast = {
  'item.disk': 'Disk space',
  'item.database': 'Database size',
  'item.users': 'Licensed users',
  'note.collecting': 'Too few samples for a forecast',
  'note.noTrend': 'No trend',
  'note.growing': 'Growing',
  'note.reaches': 'Reaches its limit around {date}',
  'note.full': 'At its limit',
} as const;

export const texts = {
  ...forecast,

  'site': 'Site',
  'capacity': 'Capacity',
  'alarm.near.title': '{site} {resource} reaches its limit around {date}',
  'alarm.near.text':
    '{resource} at site {site} is at {value} of {limit}. It is expected to reach the limit on {date} (range: {earliest} to {latest}). Clean up, or raise the limit.',
  'alarm.full.title': '{site} {resource} is at its limit',
  'alarm.full.text': '{resource} at site {site} is at {value} of {limit}. Clean up, or raise the limit.',
  'alarm.corrected': 'The sample was corrected, and is below the limit',
  'alarm.ended': 'The limit is no longer near',

  'cli.amount': 'Enter a number, optionally with kB, MB, GB or TB.',
  'alarm.high.title': '{site} {resource} has reached {percent} % of its limit',
  'alarm.high.text':
    '{resource} at site {site} has reached {percent} % of its limit, and is now at {value} of {limit}. Clean up, or raise the limit.',
} as const;
