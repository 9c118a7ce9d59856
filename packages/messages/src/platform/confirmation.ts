import { confirmation as en } from '../en/pages/confirmation.ts';
import { defineMessages } from '../translate.ts';
import { confirmation as zhCN } from '../zh-CN/pages/confirmation.ts';

export const confirmationMessages = defineMessages(en, zhCN);
