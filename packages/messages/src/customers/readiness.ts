import { readiness as en } from '../en/pages/readiness.ts';
import { defineMessages } from '../translate.ts';
import { readiness as zhCN } from '../zh-CN/pages/readiness.ts';

export const readinessMessages = defineMessages(en, zhCN);
