import type { erasure as en } from '../../en/rules/erasure.ts';
import type { Translation } from '../../translate.ts';

export const erasure = {
  'erasure.personRequired': 'API 密钥无法证明操作人身份，请登录后由本人操作。',
  'erasure.self': '不能参与擦除自己的数据，请联系其他管理员。',
  'erasure.samePerson': '须由申请人以外的另一人确认，同一人使用其他账号也不可以。',
} satisfies Translation<typeof en>;
