/** What the signers of fixes, changes, migrations and upgrades read. */
import { runSummary as en } from '../en/report/run-summary.ts';
import { defineMessages } from '../translate.ts';
import { runSummary as zhCN } from '../zh-CN/report/run-summary.ts';

export const runSummaryMessages = defineMessages(en, zhCN);
