export const change = {
  'change.noticeRequired':
    'The contract of {customer} requires advance notice. Announce the change first: POST /v1/changes/{no}/announce',
  'change.noticeRunning': 'The notice period of {customer} ends at {until}. Do not start before then.',
  'change.repeatOriginal': 'This change is itself a repeat. Repeat its model {model} instead.',
  'change.notRepeatable': 'Change {no} was not approved for repeats. Open it again with `repeatable`.',
  'change.modelFailed': 'Change {no} was rolled back or had no effect. Have a new model approved.',
  'change.modelOpen': 'Change {no} is {state}. Close it first.',
  'change.modelExpired': 'Change {no} is more than a year old. Have it approved again.',
  'change.refused': 'Change {no} is {state}. {cause}',
  'change.sitesRequired': 'Name at least one site.',
  'change.kind': 'Use configuration, interface or data-fix. An upgrade creates its own change record.',
  'change.emergencyModel':
    'An emergency change cannot be a model. Remove this field, or submit a normal change.',
  'change.checksRequired': 'Record at least one check.',
  'change.noticeNotFound': 'Change notice {no} does not exist.',
  'change.otherCustomer':
    'Site {site} belongs to {customer}. Open a separate change for each customer, because its owner signs it.',
  'change.approvalRequired':
    'Change {no} is {state}. Request its approval first: POST /v1/changes/{no}/approve',
  'change.notFound': 'Change {no} does not exist.',
  'change.ofUpgrade': 'Change {no} is implemented by the upgrade {upgrade}. Use the commands of the upgrade.',
  'change.numberFormat': 'Use a change number, such as C-1001.',
  'change.siteNotCovered': 'Change {no} was not approved for site {site}. Open a change for it.',
  'change.cannotRepeat': 'Change {no} cannot be repeated. {cause}',
} as const;
