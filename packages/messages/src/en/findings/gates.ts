export const gates = {
  'gates.noGoPolicy': 'The plan names no approval policy for the go/no-go decision.',
  'gates.noGoPolicy.remedy': 'Set approvals.goNoGo.',
  'gates.irreversible': '"{table}.{column}" loses information that cannot be restored from the target.',
  'gates.workingHours':
    'The phase "{phase}" waits for people and counts working hours only, so its planned time is longer than {workingDays} days.',
  'gates.unplanned':
    'These phases have no planned duration, so nobody is warned when they overrun: {phases}.',
  'gates.noCutover': 'The plan has no cutover, so the loaded data could only be discarded.',
  'gates.noUnfreeze': 'The plan freezes the source, but cannot unfreeze it if the cutover is cancelled.',
  'gates.freezeTooShort':
    'The cutover is planned to take {planned} ms, but the source is unfrozen after {freezeMs} ms.',
  'gates.noSmoke': 'The plan has no smoke check, so the cutover would be cancelled.',
  'gates.smokeRole':
    'The smoke check "{id}" runs as the migration user, who may see more than the users of the new system.',
  'gates.noRollback': 'The plan has no rollback.',
  'gates.noLateRollback': 'Nobody can approve a rollback after the reverse window.',
  'gates.noReverse': 'Post-cutover writes are not replicated back. They are only listed, by key.',
  'gates.noReverseWindow': 'The plan does not say how long post-cutover writes are replicated back.',
  'gates.noWaive': 'Nobody can exclude quarantined rows or accept a verification finding.',
  'gates.noRehearsal': 'The plan has no rehearsal before the load.',
  'gates.countOnly': 'Verification only counts rows, so a wrong value is not detected.',
  'gates.unknownCalendar': 'The calendar {calendar}, or this version of it, does not exist.',
  'gates.noWindow': 'Within 400 days, {site} has no maintenance window as long as cutover.freezeMs.',
  'gates.downtime': 'The cutover takes about {estimate}, but the source is unfrozen after {freeze}.',
} as const;
