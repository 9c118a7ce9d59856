/** Converts target errors to quarantine reasons. */
import type { Rejection } from '@perennial/domain/migration/row/rules';
import { msg } from '@perennial/messages/message';
import type { Collided, Refused } from './write-rows.ts';

export type RefusedRow = { row: number; reason: Rejection };

export const refusal = ({ row, table, code, column, message }: Refused): RefusedRow => ({
  row,
  reason: {
    rule: `target.${code}`,
    message: `${table}: ${message}`,
    ...(column === undefined ? {} : { column }),
  },
});

export const collision = ({ row, table }: Collided): RefusedRow => ({
  row,
  reason: { rule: 'key.collision', ...msg('row.keyExists', { table }) },
});
