/** What the chat's assistant says, and what it and self-diagnosis write in tickets. */
import { chat as en } from './en/mail/chat.ts';
import { type Translate, translator } from './translate.ts';
import { chat as zhCN } from './zh-CN/mail/chat.ts';

export type ChatTranslate = Translate<typeof en>;

export const chatMessages = translator(en, zhCN);
