import type { improvement as en } from '../../en/records/improvement.ts';
import type { Translation } from '../../translate.ts';
import { contract } from '../labels/contract.ts';

export const improvement = {
  'singular': '改进措施',
  'plural': '改进措施',
  'field.contract': '合同',
  'field.what': '措施',
  'field.because': '针对的问题',
  'field.owner': '责任人',
  'field.dueOn': '计划完成日期',
  'state.open': contract['improvementState.open'],
  'state.done': contract['improvementState.done'],
  'state.dropped': contract['improvementState.dropped'],
} satisfies Translation<typeof en>;
