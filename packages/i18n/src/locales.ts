import type { Locale } from '@perennial/messages/translate';
import { en } from './messages/en.ts';
import type { Messages } from './messages/shape.ts';
import { zhCN } from './messages/zh-cn.ts';

export const messages: Record<Locale, Messages> = { 'zh-CN': zhCN, en };
