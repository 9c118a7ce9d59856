export const healthCheck = {
  'capacity.resource': 'A resource is disk, database or users, optionally with a name, such as disk-data.',
  'capacity.probe': 'Samples are collected with sql, promql or command.',
  'capacity.tooMany': 'A site can have at most {max} resources.',
  'capacity.time': 'A sample must be from the last {days} days, and not from the future.',
  'healthCheck.probe':
    'An item of kind probe needs a probe, and table-growth needs a SQL query. Only these and certificate take one.',
  'healthCheck.resource': 'Items of kind capacity, and only those, name a resource.',
  'healthCheck.bounds': 'A query needs min or max to be judged, and min must not exceed max.',
  'healthCheck.duplicate': 'Each checklist item needs its own ID.',
  'healthCheck.weekday': 'For a weekly check, the day is from 1 (Monday) to 7 (Sunday).',
  'healthCheck.noSites': 'Customer {customer} has no sites. Add one first.',
  'healthCheck.notInForce': 'Contract {contract} is not in force today.',
  'healthCheck.noItem': 'Health check {no} has no result for item {item} at site {site}.',
  'healthCheck.noTuning': 'Health check {no} has no tuning action {action}.',
  'healthCheck.notDone': 'Mark action {action} as done first, or enter the response time that you measured.',
  'healthCheck.noResponseTime':
    'The monitors of site {site} have no response time for this period. Enter the one that you measured.',
  'customization.cannot.estimate':
    '{no} cannot be estimated: it is waiting for the customer’s signature, or has ended.',
  'customization.cannot.deliver':
    '{no} can be delivered only once, after the customer has approved its estimate.',
  'customization.cannot.withdraw':
    '{no} cannot be withdrawn: it is waiting for the customer’s signature, or has ended.',
  'customization.hours': 'The customer approved {max} hours. Submit a new estimate for more.',
  'customization.product': 'Site {site} has only these products installed: {products}.',
  'customization.kindOrInterfaces': 'Give either a kind or a list of interfaces.',
  'customization.noInterfaces':
    'No interface is affected: none matches, or all have version {version} already.',
  'customization.ownGate': 'The health check or customization requests it itself.',
} as const;
