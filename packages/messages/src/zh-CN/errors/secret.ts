import type { secret as en } from '../../en/errors/secret.ts';
import type { Translation } from '../../translate.ts';

export const secret = {
  'secret.addFirst': '密钥 {name} 不存在，请先保存：POST /v1/secrets',
  'secret.nameFormat': '请使用最多 63 个大写字母、数字或 _，并以字母开头，例如 ACME_ERP。',
  'secret.databaseUrl':
    '连接串格式应为 mysql://用户名:密码@主机:端口/数据库，或以 postgresql:// 开头。请检查最后一个 @ 之后的主机、端口和数据库名。',
  'secret.notFound': '密钥 {name} 不存在。',
} satisfies Translation<typeof en>;
