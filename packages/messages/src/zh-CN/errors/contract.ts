import type { contract as en } from '../../en/errors/contract.ts';
import type { Translation } from '../../translate.ts';

export const contract = {
  'contract.noneInForce':
    '客户 {customer} 当前没有生效的合同，请先通过 `perennial contract apply` 或 PUT /v1/contracts 录入。',
  'contract.notFound': '合同 {contract} 不存在。',
} satisfies Translation<typeof en>;
