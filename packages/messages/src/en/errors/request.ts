export const request = {
  'request.bodyTooLarge': 'The request body exceeds the limit of {bytes} bytes.',
  'request.noRoute': 'There is no route {method} {path}.',
  'request.internal': 'An unexpected error occurred. Report it with the request ID {requestId}.',
  'request.notUtf8': 'The request body is not valid UTF-8.',
  'request.notJsonType': 'Send the body as application/json, not {type}.',
  'request.notJson': 'The request body is not valid JSON: {detail}',
  'request.rejected': 'The request was rejected: {detail}',
  'request.faultAt': '{path}: {cause}',
  'request.faults': '{faults}',
  'request.badIdempotencyKey': 'Use 1 to 200 visible ASCII characters, such as a UUID.',
  'request.rateLimited': 'The limit is {points} requests in {seconds} seconds. Try again in {wait} s.',
  'request.badCursor': 'The cursor is not valid. Pass `nextCursor` from the previous page, or omit it.',
  'request.idempotencyKeyReused':
    'This Idempotency-Key was used with another body. Use a new key for a new request.',
  'request.badEventId':
    'The event ID does not belong to this stream. Send the ID of one of its events, or none.',
  'request.invalidInput': 'The input is not valid.',
  'request.notYamlType': 'Send the body as application/yaml or application/json, not {type}.',
  'request.verbatim': '{detail}',
} as const;
