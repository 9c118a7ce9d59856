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
    'The folder does not exist, or the worker’s PERENNIAL_SOURCE_FOLDERS does not give it to this vendor. Upload the files, or ask the operator to add it.',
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
  'staging.needed': 'Filters and SQL on files need a staging server.',
  'staging.add': 'Add `staging` with `connection: built-in` to the plan.',
  'staging.builtIn': 'the staging server of the vendor’s Perennial installation',
  'staging.named': 'the staging server {connection}',
  'staging.kept':
    'A copy of the data is kept on {server}, in a database for this migration only. It is removed after the sign-off, or when the migration ends or is aborted. Old and new keys and hashes remain.',
  'staging.choose': 'To keep it elsewhere, name another PostgreSQL server in `staging.connection`.',
  'staging.refused': 'The staging server rejects this SQL: {why}',
  'staging.dialect':
    'Write it for PostgreSQL, with double quotes around names that contain spaces or punctuation.',
  'staging.notNumber': '{column} is text, because data row {row} does not hold a number.',
  'staging.unreadable': 'SQL cannot read this row: {column} has invalid bytes or a NUL character.',
  'staging.malformed': 'The filter reads {table}, which has malformed rows. Correct the file.',
  'staging.longName':
    '{table} and another table have the same first 63 bytes, so SQL cannot tell them apart. Shorten the file’s name.',
  'staging.notConfigured':
    'This installation has no staging server. Ask the operator to set PERENNIAL_STAGING_URL, or name a secret in `staging.connection`.',
  'staging.notStarted':
    'The built-in staging server failed to start: {why}. Ask the operator to fix that or to set PERENNIAL_STAGING_URL, or name a secret in `staging.connection`.',
  'sheet.header': '{table} has titles or a header of several rows, and the plan does not say so.',
  'sheet.totalsAsData': 'These rows of {table} look like totals or footers, but are read as data: {rows}.',
  'sheet.totalsChecked':
    'These rows of {table} are totals or footers, and are not migrated: {rows}. No total differs from the sum of its rows.',
  'sheet.totalsUnchecked': 'These rows of {table} are left out, and their totals are not checked: {rows}.',
  'sheet.summaryChoices': '`summaryRows` can be `check`, `omit` (no check of the sums) or `data`.',
  'sheet.wrongTotal':
    'Row {row} of {table} gives the total of {column} as {stated}, but the rows add up to {summed}.',
  'sheet.exportAgain':
    'Correct the file or export it again. If the row is not a sum, set `summaryRows` to `omit` or `data`.',
  'sheet.merged':
    '{table}.{column} has cells merged over several rows, and the plan does not say whether each row gets the value.',
  'sheet.code':
    '{table}.{column} stores {stored} but displays {displayed}, and the plan does not say which is meant.',
  'sheet.codeRead': '{table}.{column} stores {stored} but displays {displayed}. It is migrated as {read}.',
  'sheet.codeChoices': 'Is that the right code? Under `codes`, choose `displayed` or `stored`.',
  'sheet.settle': 'Draft the plan again, or add this to `source.sheets`: {settings}',
  'sheet.unknown': 'The source has no file or sheet {table}.',
  'sheet.rename': 'Correct the name or remove the entry.',
  'staging.noSql':
    'SQL on files needs a staging server. Add `staging` with `connection: built-in` to the plan.',
  'source.uploadKind': 'An upload can only be a source of kind `files` or `bacpac`.',
  'link.noTls':
    'The database has a public address but offers no TLS. Turn TLS on, or connect through a site agent or SSH. To send passwords and rows unencrypted, add {option} to the connection string.',
  'link.unverified':
    'The database has a public address, and its certificate is untrusted, expired or issued for another host. Ask the operator to add its CA to NODE_EXTRA_CA_CERTS, or connect through a site agent or SSH. To accept any certificate, add {option} to the connection string.',
  'link.publicIp':
    'The database has a public address, so its certificate is verified. Use the host name in the certificate instead of the IP address, or add ssl-mode=VERIFY_CA to the connection string.',
  'link.hostNotAllowed':
    'The database’s host is not in the worker’s PERENNIAL_DATABASE_HOSTS. Ask the operator to add it, or connect through a site agent.',
  'link.needsHost':
    'The connection string must be a URL with a host, and without the options `host`, `port` and `socket`.',
  'link.twoRoutes': 'The connection string has both `agent` and `ssh`. Keep one.',
  'link.noAgent':
    'The connection string names site agent {agent}, which does not exist or was revoked. See `perennial agent list`.',
  'link.agentLost': 'Site agent {agent} is offline, or its link was interrupted.',
  'link.notNamed':
    'Site agent {agent} refused the database. Add its `host:port` to `databases` in the agent’s file, and restart the agent. An entry `host:port/database` works only for PostgreSQL without TLS.',
  'link.agentCannotConnect': 'Site agent {agent} cannot connect to the database ({code}).',
  'link.noWebSocket':
    'Site agent {agent} cannot open its link: {detail}. Proxies must pass WebSockets, and intake must reach the workers (WORKER_INTERNAL_URL).',
  'link.noSshLogin': 'The connection string names site {site}, which does not exist or has no `target.ssh`.',
  'link.sshFailed': 'Cannot reach the database through SSH: {detail}',
  'freeze.expired': 'The freeze reached its limit, and the system has accepted writes again.',
  'sheet.reading.unit':
    'By its heading or title, {table} states {column} in units of {factor}, and the plan does not multiply it by that.',
  'sheet.reading.total':
    'These rows of {table} have no label and equal the sum above them, so they are left out as totals: {rows}.',
  'sheet.reading.once':
    'A number in {table} {column} that is merged over several rows goes to the first row only.',
  'sheet.reading.filled':
    'A number in {table} {column} that is merged over several rows is counted for each of them.',
  'sheet.reading.spaces':
    'Codes in {table} {column} have spaces around them, so "{example}" with and without them are different codes. First cells: {cells}.',
  'sheet.reading.cut':
    'Excel has dropped the last digits of long numbers in {table} {column}, such as {example}. First cells: {cells}.',
  'sheet.reading.struck':
    '{table} has rows or cells that are struck through, such as "{example}". First cells: {cells}.',
  'sheet.reading.struck.omit':
    'What is struck through in {table} is left out, such as "{example}". First cells: {cells}.',
  'sheet.reading.struck.keep':
    'What is struck through in {table} is migrated, such as "{example}". First cells: {cells}.',
  'sheet.reading.uncalculated':
    'Formulas in {table} {column} have not been calculated. First cells: {cells}.',
  'sheet.reading.font':
    '{table} {column} has symbols of the font {example} that cannot be read. First cells: {cells}.',
  'sheet.reading.scale':
    'In {table} {column}, the format {example} scales the number by another factor than its unit stands for. First cells: {cells}.',
  'sheet.reading.currency':
    '{table} {column} shows several currencies ({example}), but only its numbers are migrated. First cells: {cells}.',
  'sheet.correct.unit':
    'Give the value of {column} a `convert` with the factor {factor}. If the target keeps the same unit, use the factor 1.',
  'sheet.correct.spaces':
    'Remove the spaces in the sheet, or set `spaces: trim` or `spaces: keep` in source.sheets.',
  'sheet.correct.cut': 'Export the column as text.',
  'sheet.correct.struck':
    'Delete them or remove the strikethrough, or choose in the sheet’s mapping whether to migrate them (`struck: omit` or `struck: keep` in source.sheets).',
  'sheet.correct.uncalculated': 'Open the file in Excel or WPS, and save it again.',
  'sheet.correct.font': 'Type the characters in an ordinary font.',
  'sheet.correct.scale': 'Give the cells a plain number format, and check their values.',
  'sheet.correct.currency': 'Add a column for the currency, or set `currencies: mixed` in source.sheets.',
  'sheet.checkReading': 'If that is wrong, correct the file, source.sheets or the column’s conversion.',
} as const;
