export const siteTest = {
  'siteTest.unsigned': 'The customer has not signed this. Run "perennial monitor request-signature {site}".',
  'siteTest.needsCheckAgent':
    'The site agent runs this only in a signed plan. To try it earlier, set the site’s checkAgent.',
  'siteTest.mayWrite': 'This regression test may change data, so it runs only in an upgrade.',
  'identity.same': 'These reach the same database, or a standby of it: {routes}',
  'identity.different': 'The database of {routes} is not that of {main}. Correct the site’s connections.',
  'identity.replica':
    'The database of {routes} is a replica or read-only, and does not name its source. Check that it replicates that of {main}.',
  'identity.unread': 'The database of {routes} could not be identified: {detail}',
  'identity.production':
    'This staging site reaches the database of the production site {site} through {route}. Give it a database of its own.',
  'identity.ownDatabase': 'No production site shares this database.',
  // Stored results have this code.
  'identity.separate':
    'No production site shares this database. Compared with all that name a database: {count} of {total}.',
  'identity.unreachable':
    'The staging database cannot be compared with that of {sites}. Fix the cause at {site}, and retry: {detail}',
  'identity.notCompared':
    'The staging database is not proven to be separate. Run a site test where the database could not be identified ({count}): {sites}',
  'siteTest.noConnection': 'The site names no connection and has no readOnlyConnection',
  'siteTest.noTime': 'The site test ran out of time before this finished.',
  'siteTest.noAgent':
    'Site agent {id} is revoked or not registered for this site. Run "perennial agent add".',
  'siteTest.agentSilent': 'Site agent {id} is not polling. Start perennial-site-agent at the site.',
  'siteTest.agentPolls': 'Site agent {id} is polling.',
  'siteTest.noBash': 'bash is not installed at the site. Version 2 plans need it.',
  'siteTest.noFolder': 'The folder {folder} does not exist or is not writable. Check target.folder.',
  'siteTest.folderWritable': 'The folder {folder} is writable.',
  'siteTest.otherEngine': 'The site’s database is {found}, but engine is set to {engine}.',
  'siteTest.noEngine':
    'The database engine of site {site} is unknown. Enter PostgreSQL, MySQL or MariaDB as the site’s Database, or store its connection string.',
  'siteTest.connected': 'Connected to the database as {user}.',
  'siteTest.queryRan': 'The query ran without an error.',
  'siteTest.syntaxError': 'Syntax error in the script {path}: {detail}',
  'siteTest.syntaxValid': 'Scripts with valid syntax: {count}. Those that change the site were not run.',
  'siteTest.allPassed': 'Items of the site test that passed: all {count}.',
  'siteTest.failedAt': 'The site test of {site} failed at {id}: {evidence}',
  'siteTest.fixIt': 'Correct the site or the plan before the maintenance window.',
  'siteTest.notTriedAt': 'The site test has not tried {ids} at these sites: {sites}.',
  'siteTest.triedLater':
    'Once the plan is signed, all but the regression tests are tried before users go offline.',
  'siteTest.noDatabase':
    'The data cannot be compared without a database. Set the site’s connection, or DATABASE_URL in its agent’s secrets.',
  'siteTest.unreadable':
    'The data comparison cannot read table {table}. Grant access to all its rows, or list it under volatile: {detail}',
  'siteTest.readable': 'Tables that the data comparison can read: all {count}.',
  'siteTest.tablesAtAgent':
    'A site agent reads the tables only for a signed plan. The pre-flight tries this.',
  'siteTest.inconclusive':
    'The query ran, but cannot judge everything. A security review will say what is missing.',
} as const;
