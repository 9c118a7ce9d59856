/** What the chat's assistant says, and what it and self-diagnosis write in tickets. */
import { chat as en } from '../en/mail/chat.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { chat as zhCN } from '../zh-CN/mail/chat.ts';

export type ChatTranslate = Translate<typeof en>;

export const chatMessages = defineMessages(en, zhCN);
