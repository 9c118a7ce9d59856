/** The console's texts for the chat and self-diagnosis. */
import { selfService as en } from '../en/pages/self-service.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { selfService as zhCN } from '../zh-CN/pages/self-service.ts';

export type SelfServiceTranslate = Translate<typeof en>;

export const selfServiceMessages = defineMessages(en, zhCN);
