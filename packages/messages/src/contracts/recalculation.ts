import { recalculation as en } from '../en/report/recalculation.ts';
import { defineMessages } from '../translate.ts';
import { recalculation as zhCN } from '../zh-CN/report/recalculation.ts';

export const recalculationMessages = defineMessages(en, zhCN);
