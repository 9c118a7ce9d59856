/** The sheet names and column headings of the SLA workbook. */

import { sla as slaEn } from '../en/report/sla.ts';
import { defineMessages } from '../translate.ts';
import { sla as slaZh } from '../zh-CN/report/sla.ts';

export type SlaReportCode = keyof typeof slaEn;

export const slaReportMessages = defineMessages(slaEn, slaZh);
