/** The texts of the opening balance reconciliation. */
import { reconciliation as en } from '../en/report/reconciliation.ts';
import { defineMessages } from '../translate.ts';
import { reconciliation as zhCN } from '../zh-CN/report/reconciliation.ts';

export const reconciliationMessages = defineMessages(en, zhCN);
