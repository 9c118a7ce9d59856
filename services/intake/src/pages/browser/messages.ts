/** The texts of the pages. `assets.ts` serves this module as data, because a browser cannot resolve these imports. */

import { signIn as en } from '@perennial/messages/en/console/sign-in';
import { summary as summaryEn } from '@perennial/messages/en/report/summary';
import { labels } from '@perennial/messages/labels';
import { signIn as zhCN } from '@perennial/messages/zh-CN/console/sign-in';
import { summary as summaryZh } from '@perennial/messages/zh-CN/report/summary';

export const messages = {
  'en': { ...summaryEn, ...labels.en, ...en },
  'zh-CN': { ...summaryZh, ...labels['zh-CN'], ...zhCN },
};

export type Lang = keyof typeof messages;
export type Code = keyof typeof en | keyof typeof summaryEn;
