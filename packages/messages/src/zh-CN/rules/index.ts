import type { rules as en } from '../../en/rules/index.ts';
import type { Translation } from '../../translate.ts';
import { approval } from './approval.ts';
import { erasure } from './erasure.ts';
import { list } from './list.ts';
import { ticket } from './ticket.ts';

export const rules = {
  ...approval,
  ...erasure,
  ...list,
  ...ticket,
} satisfies Translation<typeof en>;
