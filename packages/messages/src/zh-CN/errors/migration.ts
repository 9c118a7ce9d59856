import type { migration as en } from '../../en/errors/migration.ts';
import type { Translation } from '../../translate.ts';

export const migration = {
  'migration.numberFormat': '请填写迁移编号，例如 M-1001。',
  'migration.notFound': '迁移 {no} 不存在。',
} satisfies Translation<typeof en>;
