/** The texts of the chat widget. `assets.ts` serves this module as data. */
import { widget as en } from '@perennial/messages/en/pages/widget';
import { widget as zhCN } from '@perennial/messages/zh-CN/pages/widget';

export const messages = { en, 'zh-CN': zhCN };
