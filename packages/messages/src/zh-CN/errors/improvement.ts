import type { improvement as en } from '../../en/errors/improvement.ts';
import type { Translation } from '../../translate.ts';

export const improvement = {
  'improvement.notFound': '改进措施 {no} 不存在。',
} satisfies Translation<typeof en>;
