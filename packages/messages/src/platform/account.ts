import { account as en } from '../en/pages/account.ts';
import { defineMessages } from '../translate.ts';
import { account as zh } from '../zh-CN/pages/account.ts';

export const accountMessages = defineMessages(en, zh);
