export const migration = {
  'migration.numberFormat': 'Use a migration number, such as M-1001.',
  'migration.notFound': 'Migration {no} does not exist.',
} as const;
