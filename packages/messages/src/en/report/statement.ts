export const statement = {
  'change':
    'I approve change {no} at {sites}: {title}. Impact: {impact}. Rollback plan: {rollbackPlan}.{kind, select, repeatable { For one year it may be repeated in the same way with only a lead’s signature.} repeat { It repeats the pre-approved change {model}.} other {}}',
  'fix':
    'I approve applying fix {attempt} of ticket {no} ({title}) to module {module} at site {site}: {what}. {kind, select, step {Rollback: automated step {rollback}.} manual {Rollback: {rollback}} other {No rollback plan is given.}}',
  'migration.load': 'I approve loading the data into the new system according to plan {hash}: {title}.',
  'migration.go-no-go':
    'I have reviewed the verification results and approve the cutover according to plan {hash}: {title}.',
  'migration.reconciliation':
    'I have reviewed the opening balance reconciliation and accept the data loaded under plan {hash}: {title}.',
  'migration.rollback-late':
    'I approve rolling back to the old system after reverse replication has ended (plan {hash}). I understand that later writes must be transferred manually: {title}.',
  'upgrade.plan':
    'I have reviewed the rehearsal and approve upgrading the sites according to plan {hash}: {title}.',
  'upgrade.scratch':
    'I allow the vendor to back up site {site}, rehearse plan {hash} on a temporary copy on its machine, and delete the copy. This does not approve the upgrade: {title}.',
  'upgrade.waiver':
    'I accept that plan {hash} runs without a rehearsal, so its steps, its downtime and its rollback are untested: {title}.',
  'upgrade.pass-freeze':
    'I approve the emergency upgrade during a change freeze according to plan {hash}: {title}.',
  'migration.rows':
    'I approve excluding {count, plural, one {# quarantined row} other {# quarantined rows}} of {no} from the new system ({tables}): {reason}',
  'migration.risk': 'I have reviewed this finding of {no} and accept the risk: {what}: {evidence}',
  'checkSet':
    'I have reviewed version {version} of the checks for site {site} ({no}, {n, plural, one {# check} other {# checks}}) and allow the vendor to run them there.',
  'overdraw':
    'I agree that under contract {contract} one ticket, migration, upgrade or regulation update takes {unit, select, hours {{n, plural, one {# hour} other {# hours}}} days {{n, plural, one {# day} other {# days}}} other {{n, plural, one {# unit} other {# units}}}} of {service} in {period}, although the entitlement does not cover it. This can be used once.',
  'quarterlyReport':
    'I have reviewed the {period} report on {title} ({hash}) and approve sending it to the customer.',
  'upgrade.loss':
    'I approve rolling {site} back from {to} to {from}, and accept the loss of {scope, select, all {everything that users have written} other {what users have written to the new version’s tables and columns}} from {since} until they are taken offline for the rollback, including writes after this signature. A backup is made and tested first.\nReason: {reason}\nCounted at {at}:\n{lines}',
  'upgrade.protocols':
    'I approve the revalidation protocol of {count, plural, one {the site} other {each of the # sites}} (protocol {hash}).',
  'upgrade.deletes':
    'The upgrade may delete or overwrite {kind, select, tables {these tables} rows {rows of these tables} columns {these columns} other {these files}}: {names}.',
  'upgrade.regulation': 'I approve this upgrade as the change for regulation {id}. Its impact: {impact}',
  'upgrade.mayChange':
    'The upgrade may change the {count} tables, columns, objects and files that the rehearsal changed (list {hash}).',
} as const;
