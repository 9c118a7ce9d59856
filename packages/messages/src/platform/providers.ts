import { providers as en } from '../en/pages/providers.ts';
import { defineMessages } from '../translate.ts';
import { providers as zh } from '../zh-CN/pages/providers.ts';

export const providersMessages = defineMessages(en, zh);
