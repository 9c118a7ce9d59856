export const throttle = {
  'throttle.files': 'A file source has no server whose load could be measured.',
  'throttle.manual': 'Throttled manually to {rate} rows per second.',
  'throttle.plan': 'The plan allows {rate} rows per second.',
  'throttle.hours': 'It is outside {from} to {to}. {limit}',
  'throttle.sessions': 'The source has more than {max} active sessions.',
  'throttle.lag': 'A standby or replica is more than {max} ms behind.',
  'throttle.lanes': 'At most {max} lanes can run at once.',
} as const;
