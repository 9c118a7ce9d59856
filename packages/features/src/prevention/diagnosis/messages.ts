/** Symptoms and results of self-diagnosis, for its page and its tickets. */
import { defineMessages, type Translate } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export type DiagnosisTranslate = Translate<typeof en.texts>;

export const diagnosisMessages = defineMessages(en.texts, zhCN.texts);
