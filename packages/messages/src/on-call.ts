import { onCall as en } from './en/pages/on-call.ts';
import { translator } from './translate.ts';
import { onCall as zhCN } from './zh-CN/pages/on-call.ts';

export const onCallMessages = translator(en, zhCN);
