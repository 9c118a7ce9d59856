import { reload as en } from '../en/pages/reload.ts';
import { defineMessages } from '../translate.ts';
import { reload as zhCN } from '../zh-CN/pages/reload.ts';

export const reloadMessages = defineMessages(en, zhCN);

/** The columns of a table of replaced rows. */
export const replacedCounts = ['added', 'changed', 'removed', 'unchanged'] as const;
