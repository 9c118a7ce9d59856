export const engine = {
  'engine.source': 'The plan names a {kind} source, but the source is {engine}.',
  'engine.target': 'The target is {engine}, not {kind}.',
  'engine.version': 'The target is PostgreSQL {version}, but {oldest} or newer is required.',
} as const;
