import { defineMessages } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const requirementMessages = defineMessages(en.texts, zhCN.texts);

/** Each is also the key of its label. */
export const editableFields = [
  'title',
  'module',
  'risk',
  'tables',
  'interfaces',
  'customizations',
  'regulation',
  'tests',
] as const;

type Counts = Record<'created' | 'updated' | 'unchanged', number>;

/** The parameters of the `summary` text. */
export const countChanges = (items: readonly { change: keyof Counts }[]): Counts => {
  const counts = { created: 0, updated: 0, unchanged: 0 };
  for (const { change } of items) counts[change]++;
  return counts;
};
