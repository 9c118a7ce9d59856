import type { credit as en } from '../../en/errors/credit.ts';
import type { Translation } from '../../translate.ts';

export const credit = {
  'credit.final': '服务抵扣的状态为“{creditState}”，不能再修改。',
  'credit.notAllowed': '服务抵扣的状态为“{creditState}”，不能执行 {command}。当前可执行：{allowed}。',
  'credit.invoiceRequired': '请填写发票号，或设置 `nextFee: true`。',
  'credit.feeMissing': '抵扣条款按服务费比例计算，但合同未填写服务费。',
  'credit.notFound': '服务抵扣 {id} 不存在。',
} satisfies Translation<typeof en>;
