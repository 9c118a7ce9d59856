/** What a security review stores. Its queries are signed with their English, which these must match. */
export const securityReview = {
  'securityReview.grantStats': 'Grant pg_read_all_stats to see the sessions of other roles.',
  'securityReview.grantProcess':
    'Grant PROCESS directly to this account to see the sessions of other accounts.',
  'securityReview.noRole': 'Role {role} does not exist.',
  'securityReview.noTls': 'no TLS from {address}',
  'securityReview.mayLackTls': 'may connect remotely without TLS',
  'securityReview.passwordExpired': 'password expired',
  'securityReview.passwordExpiredOn': 'password expired {date}',
  'securityReview.noLastLoginPostgres':
    "PostgreSQL keeps no time of last login for {accounts}. Query the ERP''s own login table.",
  'securityReview.noLastLogin':
    "The server keeps no time of last login for {accounts}. Query the ERP''s own login table.",
  'securityReview.erpAccount': 'ERP account: {why}',
  'securityReview.genericName': 'generic name',
  'securityReview.noHolder': 'belongs to no person',
  'securityReview.holders': 'held by {count} people',
  'securityReview.addresses': 'in use from {count} addresses',
  'securityReview.changesGrants': 'may change the grant tables',
  'securityReview.changesAudit': 'may change both business data and the audit trail',
  'securityReview.noAuditLog': 'neither an audit plugin nor the general log is on',
  'securityReview.triggerDisabled': 'trigger {name} is disabled',
  'securityReview.gaps': 'missing numbers: {count}',
  'securityReview.unreadableTrail': '{table} cannot be read, or has no integer key.',
  'securityReview.noTrail': 'No table has "audit" in its name.',
  'securityReview.noNumberedTrail':
    'Only a table with "audit" in its name and a numbered key can be checked.',
  'securityReview.addGapsQuery':
    'Add audit-gaps to security.checks with the query: {query} OR missing IS NULL',
  'securityReview.notEncrypted': 'not encrypted',
  'securityReview.encryptionUnknown': 'No backup report says whether backups are encrypted.',
  'securityReview.tooManyAccounts': 'There are more than {max} accounts.',
  'securityReview.noAccounts': 'The query returned no accounts.',
  'securityReview.erpAccountsUnchecked':
    "The ERP''s own accounts were not checked. Set the `accounts` query in the security policy or the product file.",
} as const;
