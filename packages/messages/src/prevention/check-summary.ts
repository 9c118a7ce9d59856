/** What the signer of a check set reads. */
import { checkSummary as en } from '../en/report/check-summary.ts';
import { defineMessages } from '../translate.ts';
import { checkSummary as zhCN } from '../zh-CN/report/check-summary.ts';

export const checkSummaryMessages = defineMessages(en, zhCN);
