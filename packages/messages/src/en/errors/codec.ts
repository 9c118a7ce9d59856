export const codec = {
  'codec.tooManyPayloads': 'Send at most {max} payloads at a time.',
  'codec.namespace': 'Send the Temporal namespace in the X-Namespace header, as Temporal UI does.',
  'codec.unknownKey': 'A payload names an unknown key. Nothing was decoded.',
  'codec.damaged': 'The payload is truncated or altered. Fetch it from Temporal again.',
  'codec.tooLarge': 'The request body exceeds the limit of {bytes} bytes. Send it in parts.',
} as const;
