import type { Rows } from '../../core/rows.ts';
import type { Delivery } from './port.ts';

type Row = Rows['deliveries'];

export const deliveryOf = ({ _id, dueAt, ...rest }: Row): Delivery => ({
  id: _id,
  nextAttemptAt: dueAt,
  ...rest,
});
