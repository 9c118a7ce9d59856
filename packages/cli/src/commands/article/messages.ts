/** Apart from the CLI's catalogue, which every command loads. */
import { locale } from '@perennial/cli-kit/language';
import { article as en } from '@perennial/messages/en/cli/article';
import { defineMessages, type Translate } from '@perennial/messages/translate';
import { article as zhCN } from '@perennial/messages/zh-CN/cli/article';

const translate = defineMessages(en, zhCN);

export const t: Translate<typeof en> = (code, ...params) => translate(locale())(code, ...params);
