/** The texts of the qualification report. */
import { qualify as en } from '../en/report/qualify.ts';
import { defineMessages } from '../translate.ts';
import { qualify as zhCN } from '../zh-CN/report/qualify.ts';

export const qualifyMessages = defineMessages(en, zhCN);
