import { outage as en } from './en/pages/outage.ts';
import { translator } from './translate.ts';
import { outage as zhCN } from './zh-CN/pages/outage.ts';

export const outageMessages = translator(en, zhCN);
