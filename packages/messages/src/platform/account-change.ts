import { accountChange as en } from '../en/mail/account-change.ts';
import { defineMessages } from '../translate.ts';
import { accountChange as zhCN } from '../zh-CN/mail/account-change.ts';

export const accountChangeMessages = defineMessages(en, zhCN);
