export const monitor = {
  'monitor.notFound': 'Site {site} has no monitor {id}.',
  'monitor.templateNotFound': 'Monitor template {id} does not exist.',
  'monitor.refused': 'Monitor {id} was tried and cannot be used: {evidence}',
  'monitor.timeoutTooLong': 'A monitor’s timeout is at most {max} ms.',
  'monitor.hasNoValue': 'HTTP and TCP probes measure no value. Use slowerThanMs instead of above and below.',
  'monitor.needsThreshold': 'This monitor needs a threshold on its value. Set above or below.',
  'monitor.alwaysFails': 'Every value would cross this threshold. Set below to less than above.',
  'monitor.duplicateIds': 'Each monitor of a template needs its own id.',
  'monitor.tooMany': 'A site can have at most {max} monitors.',
  'monitor.unknownDependency':
    'Monitor {id} depends on {missing}, which would not exist. Add it, or remove the dependency.',
  'monitor.cycle': 'Monitor {id} would depend on itself. Remove one of the dependencies.',
  'monitor.unknownInterface': 'Site {site} has no interface {id}. Add it to the interfaces register first.',
  'monitor.unknownCalendar': 'Calendar {calendar} does not exist.',
  'monitor.reasonNeeded': 'Changing or removing {id} needs a reason.',
  'monitor.notHeartbeat': 'Monitor {id} is not a heartbeat and has no URL.',
  'monitor.badToken': 'This heartbeat URL is not valid. Create a new one on the monitor’s page.',
  'monitor.period': 'Use a year, quarter or month, such as 2026, 2026-Q1 or 2026-03.',
  'monitor.range':
    'Give either period, or from and to. The range must be positive and at most 400 days long.',
} as const;
