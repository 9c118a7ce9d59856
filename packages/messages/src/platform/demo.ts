import { demo as en } from '../en/pages/demo.ts';
import { defineMessages } from '../translate.ts';
import { demo as zhCN } from '../zh-CN/pages/demo.ts';

export const demoMessages = defineMessages(en, zhCN);
