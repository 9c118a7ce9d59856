import type { checkSet as en } from '../../en/errors/check-set.ts';
import type { Translation } from '../../translate.ts';

export const checkSet = {
  'checkSet.notFound': '检查清单 {no} 不存在。',
  'checkSet.tooMany': '每个站点最多 {max} 项检查。',
} satisfies Translation<typeof en>;
