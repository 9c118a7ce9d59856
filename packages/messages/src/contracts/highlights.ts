import { highlights as en } from '../en/report/highlights.ts';
import { defineMessages } from '../translate.ts';
import { highlights as zhCN } from '../zh-CN/report/highlights.ts';

export const highlightMessages = defineMessages(en, zhCN);
