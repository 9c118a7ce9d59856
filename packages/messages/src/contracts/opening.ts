import { opening as en } from '../en/report/opening.ts';
import { defineMessages } from '../translate.ts';
import { opening as zhCN } from '../zh-CN/report/opening.ts';

export const openingMessages = defineMessages(en, zhCN);
