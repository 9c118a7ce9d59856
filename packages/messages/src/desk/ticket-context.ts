import { ticketContext as en } from '../en/pages/ticket-context.ts';
import { defineMessages } from '../translate.ts';
import { ticketContext as zhCN } from '../zh-CN/pages/ticket-context.ts';

export const contextMessages = defineMessages(en, zhCN);
