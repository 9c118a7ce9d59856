/** The texts of concessions that approvals, reports, the CLI and the console share. */
import { concession as en } from '../en/report/concession.ts';
import { defineMessages } from '../translate.ts';
import { concession as zhCN } from '../zh-CN/report/concession.ts';

export const concessionMessages = defineMessages(en, zhCN);
