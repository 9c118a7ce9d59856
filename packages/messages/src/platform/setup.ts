/** The console's texts for administration and contract forms. They are loaded with those pages. */
import { setup as en } from '../en/pages/setup.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { setup as zhCN } from '../zh-CN/pages/setup.ts';

export type SetupTranslate = Translate<typeof en>;

export const setupMessages = defineMessages(en, zhCN);
