import type { annualReview as en } from '../../en/records/annual-review.ts';
import type { Translation } from '../../translate.ts';

export const annualReview = {
  'singular': '年度评估报告',
  'plural': '年度评估报告',
} satisfies Translation<typeof en>;
