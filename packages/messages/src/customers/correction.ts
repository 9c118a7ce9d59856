import { correction as en } from '../en/report/correction.ts';
import { defineMessages } from '../translate.ts';
import { correction as zhCN } from '../zh-CN/report/correction.ts';

export const correctionMessages = defineMessages(en, zhCN);
