import { personalLink as en } from '../en/pages/personal-link.ts';
import { defineMessages } from '../translate.ts';
import { personalLink as zhCN } from '../zh-CN/pages/personal-link.ts';

export const linkMessages = defineMessages(en, zhCN);
