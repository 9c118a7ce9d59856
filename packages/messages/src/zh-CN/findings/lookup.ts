import type { lookup as en } from '../../en/findings/lookup.ts';
import type { Translation } from '../../translate.ts';

export const lookup = {
  'lookup.keyLength': '在“{table}”中查找需要 {needed} 个键列（{columns}），实际提供了 {given} 个。',
} satisfies Translation<typeof en>;
