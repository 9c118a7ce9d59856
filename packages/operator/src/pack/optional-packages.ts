/** The drivers of MongoDB, MySQL, PostgreSQL and WebSockets require these only for features that Perennial does not use. */
export const optionalPackages: ReadonlySet<string> = new Set([
  '@aws-sdk/credential-providers',
  '@mongodb-js/zstd',
  'bufferutil',
  'cardinal',
  'gcp-metadata',
  'kerberos',
  'mongodb-client-encryption',
  'pg-native',
  'snappy',
  'utf-8-validate',
]);
