import { paging as en } from '../en/pages/paging.ts';
import { defineMessages } from '../translate.ts';
import { paging as zh } from '../zh-CN/pages/paging.ts';

export const pagingMessages = defineMessages(en, zh);
