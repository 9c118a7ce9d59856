import { onCall as en } from '../en/pages/on-call.ts';
import { defineMessages } from '../translate.ts';
import { onCall as zhCN } from '../zh-CN/pages/on-call.ts';

export const onCallMessages = defineMessages(en, zhCN);
