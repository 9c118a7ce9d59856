import { approval } from './approval.ts';
import { erasure } from './erasure.ts';
import { list } from './list.ts';
import { ticket } from './ticket.ts';

export const rules = {
  ...approval,
  ...erasure,
  ...list,
  ...ticket,
} as const;
