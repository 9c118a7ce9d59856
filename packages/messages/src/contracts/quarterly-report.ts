/** The texts of the quarterly report, together with the shared labels. */

import { quarterly as quarterlyEn } from '../en/report/quarterly.ts';
import { labels } from '../labels.ts';
import { defineMessages } from '../translate.ts';
import { quarterly as quarterlyZh } from '../zh-CN/report/quarterly.ts';

/** The codes that take no parameters. */
export type QuarterlyCode = Exclude<
  keyof typeof quarterlyEn,
  'inProgress' | 'metricsLeadCompared' | 'pageNumber'
>;

export const quarterlyMessages = defineMessages(
  { ...labels.en, ...quarterlyEn },
  { ...labels['zh-CN'], ...quarterlyZh },
);
