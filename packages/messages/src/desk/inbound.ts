/** The console's texts for the triage inbox, calls and channels. They are loaded with those pages. */
import { inbound as en } from '../en/pages/inbound.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { inbound as zhCN } from '../zh-CN/pages/inbound.ts';

export type InboundTranslate = Translate<typeof en>;

export const inboundMessages = defineMessages(en, zhCN);
