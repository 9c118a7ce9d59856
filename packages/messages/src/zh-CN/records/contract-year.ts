import type { contractYear as en } from '../../en/records/contract-year.ts';
import type { Translation } from '../../translate.ts';

export const contractYear = {
  'singular': '合同年度',
  'plural': '合同年度',
} satisfies Translation<typeof en>;
