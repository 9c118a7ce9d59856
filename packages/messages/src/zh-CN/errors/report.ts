import type { report as en } from '../../en/errors/report.ts';
import type { Translation } from '../../translate.ts';

export const report = {
  'report.periodOpen': '报告期 {period} 于 {end} 结束，请在此之后封存。',
} satisfies Translation<typeof en>;
