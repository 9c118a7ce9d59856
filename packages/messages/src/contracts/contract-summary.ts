/** What the signers of amendments, credits, allowances and quarterly reports read. */
import { contractSummary as en } from '../en/report/contract-summary.ts';
import { defineMessages } from '../translate.ts';
import { contractSummary as zhCN } from '../zh-CN/report/contract-summary.ts';

export const contractSummaryMessages = defineMessages(en, zhCN);
