import { connect as en } from '../en/pages/connect.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { connect as zhCN } from '../zh-CN/pages/connect.ts';

export const connectMessages = defineMessages(en, zhCN);
export type ConnectTranslate = Translate<typeof en>;
