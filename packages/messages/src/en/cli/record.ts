export const record = {
  'record.add': 'add a record',
  'record.list': 'list records',
  'record.show': 'show one record',
  'record.update': 'change the state or fields of a record',
  'record.number': 'record number',
  'record.newState': 'new state',
  'record.reason': 'the outcome, or the reason for the change',
} as const;
