import { contract } from '../labels/contract.ts';

export const improvement = {
  'singular': 'Improvement action',
  'plural': 'Improvement actions',
  'field.contract': 'Contract',
  'field.what': 'Action',
  'field.because': 'Finding',
  'field.owner': 'Owner',
  'field.dueOn': 'Due date',
  'state.open': contract['improvementState.open'],
  'state.done': contract['improvementState.done'],
  'state.dropped': contract['improvementState.dropped'],
} as const;
