/** What remote sessions and visits write in a ticket's conversation. */
import { fieldWork as en } from './en/mail/field-work.ts';
import { type Translate, translator } from './translate.ts';
import { fieldWork as zhCN } from './zh-CN/mail/field-work.ts';

export type FieldWorkTranslate = Translate<typeof en>;

export const fieldWorkMessages = translator(en, zhCN);
