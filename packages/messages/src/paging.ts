import { paging as en } from './en/pages/paging.ts';
import { translator } from './translate.ts';
import { paging as zh } from './zh-CN/pages/paging.ts';

export const pagingMessages = translator(en, zh);
