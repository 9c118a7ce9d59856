export const secret = {
  'secret.addFirst': 'The secret {name} does not exist. Store it first: POST /v1/secrets',
  'secret.nameFormat':
    'Use up to 63 capital letters, digits and _, starting with a letter, such as ACME_ERP.',
  'secret.databaseUrl':
    'The connection string must have the form mysql://USER:PASSWORD@HOST:PORT/DATABASE, or begin with postgresql://. Check the host, port and database after the last @.',
  'secret.notFound': 'The secret {name} does not exist.',
} as const;
