export const coverage = {
  'coverage.kind.databases': 'databases',
  'coverage.kind.accounts': 'accounts that can write',
  'coverage.kind.sessions': 'connected sessions',
  'coverage.kind.jobs': 'scheduled jobs',
  'coverage.kind.objects': 'stored objects',
  'coverage.kind.links': 'linked folders and files',
  'coverage.kind.files': 'configuration files',
  'coverage.covered': 'Covered {kind}: {names}.',
  'coverage.excluded': 'Excluded {kind}: {names}.',
  'coverage.excludedDatabases': 'Databases on the server that are excluded on purpose: {count}.',
  'coverage.otherDatabases':
    'Other databases on the server that are not saved, compared or rolled back: {count}. The vendor has their names.',
  'coverage.uncovered.databases': 'These databases are not saved, compared or rolled back: {names}.',
  'coverage.uncovered.files': 'These configuration files are not saved, compared or rolled back: {names}.',
  'coverage.uncovered.links':
    'Behind these links, a rollback puts missing files back, but does not restore changed ones: {names}.',
  'coverage.uncovered.accounts': 'These accounts are not held, and can write during an upgrade: {names}.',
  'coverage.uncovered.jobs': 'The built-in hold does not pause these scheduled jobs: {names}.',
  'coverage.held.jobs': 'These scheduled jobs are paused during the upgrade: {names}.',
  'coverage.ownObjects': 'The customer’s own database objects, which must survive the upgrade: {names}.',
  'coverage.noPeers':
    'It is unknown which database objects the customer has added, because no comparable site with this version has been surveyed.',
  'coverage.missing':
    'The site covers these databases, but its account does not see them, or they are another site’s: {names}. Correct the names or grant access.',
  'coverage.hidden': 'There may be more {kinds}: the account lacks {detail}.',
  'coverage.unread': 'The survey could not read the {kinds}: {detail}',
  'coverage.complete': 'Everything that the survey found is covered or excluded.',
  'coverage.unsignedPaths': 'A site agent looks outside its folder only for a signed plan.',
  'coverage.tooMany': 'There are too many to list them all.',
  'coverage.atAgent':
    'A site with an agent takes "cover" from the agent’s file. Move it there, or to the product file.',
  'coverage.at': '{site}: {finding}',
  'coverage.untested': 'No site test has been run yet.',
  'coverage.partial': 'The vendor could not see all {kinds}. Those that it does not know are not protected.',
  'coverage.held.accounts':
    'These accounts cannot write during the upgrade, unless the ERP itself uses them: {names}. Send their failed messages again afterwards.',
  'coverage.together': 'These databases are saved and rolled back together: {names}.',
  'coverage.check': 'Check that this is complete.',
  'coverage.decide': 'The vendor can cover or exclude each item in the site survey.',
  'coverage.decideDatabases':
    'Exclude the server’s other databases in the site survey, or cover them, and retry. After a change to the product, draft the upgrade again.',
  'coverage.decideWriters':
    'A rollback would discard what these write: {names}. Grant what the writer hold needs, add `writers.commands`, or exclude them in the site survey.',
  'coverage.more': 'The plan’s warnings list {count} more such findings.',
  'coverage.later': 'These databases were added after the upgrade, and are not rolled back: {names}.',
  'coverage.laterUnknown':
    'Only these databases are rolled back: {names}. The survey failed, so it is unknown whether others were added after the upgrade.',
} as const;
