import { erasure as en } from '../en/pages/erasure.ts';
import { defineMessages } from '../translate.ts';
import { erasure as zhCN } from '../zh-CN/pages/erasure.ts';

export const erasureMessages = defineMessages(en, zhCN);
