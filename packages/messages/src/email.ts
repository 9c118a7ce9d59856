import { email as en } from './en/pages/email.ts';
import { translator } from './translate.ts';
import { email as zhCN } from './zh-CN/pages/email.ts';

export const emailMessages = translator(en, zhCN);
