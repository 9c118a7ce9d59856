import { email as en } from '../en/pages/email.ts';
import { defineMessages } from '../translate.ts';
import { email as zhCN } from '../zh-CN/pages/email.ts';

export const emailMessages = defineMessages(en, zhCN);
