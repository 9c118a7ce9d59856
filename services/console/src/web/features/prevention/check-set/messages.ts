import { checkSet as en } from '@perennial/messages/en/pages/check-set';
import { defineMessages, type Translate } from '@perennial/messages/translate';
import { checkSet as zhCN } from '@perennial/messages/zh-CN/pages/check-set';
import { useMessages } from '../../../i18n/hooks.ts';

const messages = defineMessages(en, zhCN);

export const useCheckSetT = (): Translate<typeof en> => useMessages(messages);
