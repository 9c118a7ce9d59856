export const source = {
  'source.folder': 'The folder cannot be read ({code}).',
  'source.sameTable': 'The files {files} would be the same table. Move one of them out of the folder.',
  'source.format': 'The format of {file} is not supported. Save it as .xlsx or .csv, or exclude it.',
  'source.unreadable': 'The file cannot be read ({code}).',
  'source.noFile': 'No file holds the table "{table}". Available: {names}',
  'source.noSheet': 'The file {file} has no table "{table}". Available: {names}',
  'source.mysqlPercent': 'The mysql:// URL contains a % that does not start an escape. Write it as %25.',
  'source.notMysql': 'This is not a mysql:// URL. For PostgreSQL, set `kind: postgres`.',
  'source.mysqlUrl': 'The mysql:// URL is not valid. Percent-encode special characters.',
  'source.mysqlOptions': 'The mysql:// URL has unknown options ({options}). Supported: ssl-mode, socket.',
  'source.sslMode': 'ssl-mode must be one of: {modes}.',
  'source.verifyIdentity':
    'ssl-mode=VERIFY_IDENTITY needs the host name in the certificate, not an IP address. Use that name, or ssl-mode=VERIFY_CA.',
  'source.noDatabase': 'The database "{database}" does not exist. Available: {names}',
  'source.databaseRequired':
    'Neither the plan nor the connection names a database. Set `schema` of the source.',
  'source.noTable': 'The table "{table}" does not exist in "{database}".',
  'source.noSchema': 'The schema "{schema}" does not exist. Available: {names}',
  'source.notPostgres': 'This is not a postgres:// URL. For MySQL, set `kind: mysql`.',
  'source.postgresUrl': 'The postgres:// URL is not valid. Percent-encode special characters.',
  'source.foreignSchema':
    'The schema {schema} exists and was not created for this rehearsal. Rename or drop it.',
  'source.credentials': 'The database rejected the credentials. {remedy}',
  'source.unknownDatabase': 'The database does not exist. {remedy}',
  'source.unreachable': 'The database is unreachable.',
  'source.unexpected': 'The database returned an unexpected error. See the log of the worker.',
  'source.noSetting': 'The worker has no setting {key}.',
  'source.noSecret': 'The secret {key} does not exist. Store it with `perennial secret put {key}`.',
  'source.envNotAllowed':
    '{name} is not available to {tenant}. An operator can allow it with PERENNIAL_ENV_ALLOW={tenant}={key}, or you can store the URL as a secret: `perennial secret put {secret}`',
  'source.fileFailed': 'Cannot read {file}: {detail}',
  'source.parentInPath': 'The folder’s path must not contain "..". Store its full path in the secret.',
  'source.folderNotAllowed':
    'The folder does not exist, or is not in the worker’s PERENNIAL_SOURCE_FOLDERS. Ask the operator to add it.',
  'source.linkOut':
    '{file} is a link to something outside the folder. Copy the file into the folder, or remove the link.',
  'bacpac.unreadable': 'Cannot read the file as a .bacpac: {detail}. Check its path, or export it again.',
  'bacpac.notFile': 'The source must be a .bacpac file, or a folder or upload with exactly one.',
  'bacpac.noData': 'The file holds only a schema, as a .dacpac does. Export the database with its data.',
  'bacpac.noTable': 'The export has no table {table}.',
  'bacpac.unknownData': 'The export has rows in Data/{folder}, but its model has no such ordinary table.',
  'bacpac.unknownType':
    'Column {column} has the unsupported type {type}. Exclude its table, or convert the column before the export.',
  'bacpac.valueLength':
    'A value of {column} has a length of {length} bytes. The export is damaged, or the value exceeds 200 MB.',
  'bacpac.incompleteRow': 'The data of {table} ends inside a row. Export the database again.',
  'bacpac.rowTotal':
    'The export states {stated} rows, but holds {found}. Export the whole database again while nobody writes to it.',
  'source.ownData':
    'The path leads to Perennial’s own data. Put the files in another folder, or upload them.',
  'source.uploadIncomplete': 'The uploaded file {name} is incomplete or damaged. Upload it again.',
  'staging.account':
    'The staging connection needs a PostgreSQL URL with a password, for an account with CREATEDB and CREATEROLE.',
  'source.uploadKind': 'An upload can only be a source of kind `files` or `bacpac`.',
  'link.hostNotAllowed':
    'The database’s host is not in the worker’s PERENNIAL_DATABASE_HOSTS. Ask the operator to add it, or connect through a site agent.',
  'link.needsHost':
    'The connection string must be a URL with a host, and without the options `host`, `port` and `socket`.',
  'link.twoRoutes': 'The connection string has both `agent` and `ssh`. Keep one.',
  'link.noAgent':
    'The connection string names site agent {agent}, which does not exist or was revoked. See `perennial agent list`.',
  'link.oldAgent': 'Site agent {agent} is too old for migrations. Install the current one at the site.',
  'link.agentLost': 'Site agent {agent} is offline, or its link was interrupted.',
  'link.notNamed':
    'Site agent {agent} refused the database. Add its `host:port` to `databases` in the agent’s file, and restart the agent. An entry `host:port/database` works only for PostgreSQL without TLS.',
  'link.agentCannotConnect': 'Site agent {agent} cannot connect to the database ({code}).',
  'link.noWebSocket':
    'Site agent {agent} cannot open its link: {detail}. Proxies must pass WebSockets, and intake must reach the workers (WORKER_INTERNAL_URL).',
  'link.noSshLogin': 'The connection string names site {site}, which does not exist or has no `target.ssh`.',
  'link.sshFailed': 'Cannot reach the database through SSH: {detail}',
  'freeze.expired': 'The freeze reached its limit, and the system has accepted writes again.',
} as const;
