/** The console's texts for remote sessions and visits. */
import { fieldSupport as en } from './en/pages/field-support.ts';
import { type Translate, translator } from './translate.ts';
import { fieldSupport as zhCN } from './zh-CN/pages/field-support.ts';

export type FieldSupportTranslate = Translate<typeof en>;

export const fieldSupportMessages = translator(en, zhCN);
