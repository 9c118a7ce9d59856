import type { secret as en } from '../../en/errors/secret.ts';
import type { Translation } from '../../translate.ts';

export const secret = {
  'secret.addFirst': '密钥 {name} 不存在，请先保存：POST /v1/secrets',
  'secret.nameFormat': '请使用最多 63 个大写字母、数字或 _，并以字母开头，例如 ACME_ERP。',
  'secret.notFound': '密钥 {name} 不存在。',
} satisfies Translation<typeof en>;
