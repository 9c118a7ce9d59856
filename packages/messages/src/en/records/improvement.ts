export const improvement = {
  'singular': 'Improvement action',
  'plural': 'Improvement actions',
  'field.contract': 'Contract',
  'field.what': 'Action',
  'field.because': 'Finding',
  'field.owner': 'Owner',
  'field.dueOn': 'Due date',
  'state.open': 'Open',
  'state.done': 'Done',
  'state.dropped': 'Dropped',
} as const;
