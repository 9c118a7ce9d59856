export const health = {
  'health.nothingMeasured': 'Nothing was measured.',
  'health.noExpectation': 'The plan gives no expected value.',
  'health.otherPath':
    'It ended on {path} instead of {usual}. If that page is right, give the probe an expectText.',
  'health.unclear': '{evidence} {why}',
  'health.expected': '{evidence} Expected "{equals}".',
  'health.notNumber': 'The result is not a number.',
  'health.belowMin': '{evidence} The minimum is {min}.',
  'health.aboveMax': '{evidence} The maximum is {max}.',
  'health.notComparable': 'Cannot compare: no number was measured before or after the upgrade.',
  'health.compared': 'The value is {now}, and was {then} before the upgrade.',
  'health.increase': '{evidence} That is an increase of more than {percent} %.',
  'health.passedOf': '{passed} of {total} samples passed. {evidence}',
  'health.notMeasured': 'Not measured.',
  'health.unchanged': 'The value "{value}" is unchanged.',
  'health.changed': 'The value is "{value}", but was "{before}" before the upgrade.',
} as const;
