/** The headings and common sentences of what signers read. */
import { summary as en } from '../en/report/summary.ts';
import { defineMessages } from '../translate.ts';
import { summary as zhCN } from '../zh-CN/report/summary.ts';

export const summaryMessages = defineMessages(en, zhCN);
