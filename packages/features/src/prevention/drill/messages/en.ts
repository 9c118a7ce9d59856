export const labels = {
  'drill.singular': 'Drill',
  'drill.plural': 'Drills',
} as const;

export const summary = {
  'outcome': 'Result: {outcome}.',
  'rpo': 'Most recent data that would be lost: {time} (target: {target}).',
  'rto': 'Time to recover: {time} (target: {target}).',
  'unchecked': 'The drill tests the backup, not whether the ERP runs on the restored data.',
  'plan.title': 'Recovery drill at {site} ({no})',
  'plan.request':
    'You allow the vendor to restore the latest backup of {site} as a temporary copy, to test it.',
  'plan.changes': 'The copy is checked and then deleted. The system in use keeps running.',
  'plan.time': 'It starts when you have signed.',
  'plan.risk': 'The copy takes disk space, and may slow the server down.',
  'plan.script': 'The restore script is the vendor’s own, and its purpose is as the vendor describes it.',
  'plan.refusal': 'There is no drill, so this backup stays untested.',
  'manual.title': 'Confirm the manual drill at {site} ({no})',
  'manual.request':
    'You confirm that this drill took place as recorded, and that it counts under the contract.',
  'manual.time': 'It ended at {time}.',
  'manual.unchecked': 'The vendor entered the result and the times. They were not measured.',
  'manual.refusal': 'The drill does not count.',
  'report.title': 'Report of the recovery drill at {site} ({no})',
  'report.request': 'You have reviewed the report, and confirm its result.',
  'report.refusal': 'The report stays unsigned. Its result does not change.',
} as const;

/** What the comparison script names when it cannot read it. */
export const unread = {
  database: 'the database',
  named: 'database {name}',
  list: "the site''s list, which is too long",
  attachments: 'the attachments, because no product file names their folders',
} as const;

export const errors = {
  'drill.windows':
    'Site {site} runs on Windows, where automated drills are not supported. Record a manual drill instead.',
  'drill.noSettings': 'The backup policy of site {site} has no drill settings.',
  'drill.noTarget':
    'Site {site} cannot run a drill’s scripts. Install a site agent, or fill in Running commands under Connect directly (the site’s target).',
  'drill.noDatabase':
    'A drill compares its copy with the live database, and site {site} names none. Store a connection string that ends with the database’s name under Connect directly.',
  'drill.notSigned':
    'The customer has not signed the drill scripts of site {site}. Ask them to sign its check set first.',
  'drill.endsBeforeStart': 'The drill must end after it starts.',
  'drill.recoveredTo':
    'Enter the time of the newest data in the copy. It cannot be after the start of the drill.',
  'drill.future': 'A drill can be recorded only after it has ended.',
  'drill.anotherOpen': 'Site {site} has the open drill {no}. Finish or cancel it first.',
  'drill.needsSettings': 'A pgBackRest drill needs {names}. To restore a dump instead, set drill.restore.',
  'drill.ended': 'Drill {no} has already ended.',
  'drill.noReport': 'Drill {no} has no report: it has not ended, or was cancelled.',
} as const;

export const help = {
  'drill': "prove that a site's backup restores",
  'drill <no>': 'drill number, e.g. DR-1001',
  'drill request': 'request a drill, which starts when the customer approves it',
  'drill request <site>': 'site ID',
  'drill request --ticket': 'the service request that ordered it, or none (default: the open one)',
  'drill record': 'record a manual drill, which counts when the customer confirms it',
  'drill record <site>': 'site ID',
  'drill record --outcome': 'whether the backup restored and its data was right',
  'drill record --backup': 'the backup that was restored',
  'drill record --evidence': 'what was done and checked',
  'drill record --started-at': 'start, e.g. 2026-03-01T09:00:00+08:00',
  'drill record --ended-at': 'end of the last check',
  'drill record --recovered-to': 'time of the newest data in the copy',
  'drill record --ticket': 'drill request that has already drawn on the contract',
  'drill list': 'list drills, newest first',
  'drill list --site': 'only this site',
  'drill show': "show a drill's steps, RPO and RTO",
  'drill cancel': 'cancel a drill and delete its copy',
  'drill cancel --reason': 'why it is cancelled',
  'drill report': "save a drill's report",
  'drill report --format': 'file format',
  'drill report --out': 'file to write',
} as const;
