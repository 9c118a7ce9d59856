/** What probes and signed scripts report. Scripts and older agents send only the English, which must match to be translated. */
export const probe = {
  'probe.page': '{method} {url} returned {status}',
  'probe.otherStatus': '{method} {url} returned {status}, expected {expected}',
  'probe.textMissing': '{method} {url} returned {status} without the text "{text}"',
  'probe.textMissingInStart':
    '{method} {url} returned {status} without the text "{text}" in its first megabyte',
  'probe.portOpen': '{address} accepts connections',
  'probe.query': 'The query returned {value}',
  'probe.script': 'The script exited with {code}',
  'probe.timeout': 'No result within {ms} ms',
  'probe.tooLarge': 'The result exceeds the 900 kB that an agent can send.',
  'probe.noAgents': 'This process cannot reach site agents.',
  'probe.noResult': 'The agent returned no result.',
  'probe.collectorRan': 'The collector ran.',
  'probe.collectorFailed': 'The collector did not complete. Collect from a ticket to see its output.',
  'probe.collectorPrivilege':
    'The database account cannot see other sessions. Grant it PROCESS on MySQL, or pg_read_all_stats on PostgreSQL.',
  'probe.collectorNoFile': 'The log file is missing or unreadable.',
  'probe.collectorAgent': 'The site agent is offline, or too old for collectors.',
  'probe.replica':
    'The database is a read-only replica, which may lag. Give the site a connection to the primary.',
  'probe.busy': 'No result within {ms} ms: the site is busy with other queries',
  'probe.certificate': 'The certificate of {host} is valid until {until}',
  'probe.disk': 'The disk of {path} is {percent}% full, with {free} GiB free.',
  'probe.noDisk': 'The site agent finds no disk at {path}.',
  'probe.diskNeedsAgent': 'A disk probe needs a site agent as the site’s checkAgent.',
  'probe.secretNotListed':
    'The site does not list the secret {key}. To let its probes send it, add `{key}: {name}` to the site’s `secrets`.',
  'probe.ca':
    'Paste the authority’s certificate as PEM, beginning with -----BEGIN CERTIFICATE-----, and no private key.',
  'probe.unknownIssuer':
    'The certificate of {origin} is not from a trusted authority. Give the probe the authority’s certificate in the field ca.',
  'probe.secretElsewhere':
    'Secrets are sent only to the site’s url and to hosts that PERENNIAL_SITE_ALLOW names for this site, not to {origin}.',
  'probe.sqlServer':
    'Live connections to SQL Server are not supported. Use an HTTP or TCP probe, or upload the query’s result.',
  'probe.notDatabaseUrl': 'The connection must be a postgres:// or mysql:// URL',
  'probe.credentials':
    'The database refused the user name or password. Correct the connection string, and check that the account may connect from this host.',
  'probe.unknownDatabase':
    'The database does not exist, or the account has no access to it. Check its name and the account’s grants.',
  'probe.mayWrite': 'The database role {privilege}. Use a role that can only read.',
  'probe.serverSpace': 'Not checked: the database server needs {size} MB free for a test restore.',
  'probe.backupFolder': 'Backups can be written to {folder}.',
  'probe.noDataFolder': 'The data folder {folder} does not exist.',
} as const;
