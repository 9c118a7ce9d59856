export const health = {
  'health.http': '{name} returned {status} in {ms} ms.',
  'health.expectedStatus': '{evidence} Expected status: {status}.',
  'health.missingText': '{evidence} The response lacks the text "{text}".',
  'health.noResponse': 'No response from {name}: {detail}',
  'health.query': 'The query returned {value}.',
  'health.printed': 'The command printed "{value}".',
  'health.exitCode': 'The command exited with code {code}.',
  'health.failed': 'The measurement failed: {detail}',
  'health.series':
    'Prometheus returned {count} series. The query must return one, for example with sum() or max().',
  'health.prometheus': 'Prometheus returned {value}.',
  'health.webhook': 'The webhook {url} returned {result}.',
  'health.noTime': 'There was no time left for this check.',
  'health.noBaseline': 'Not measured before the upgrade.',
  'health.none': 'The plan has no such check.',
} as const;
