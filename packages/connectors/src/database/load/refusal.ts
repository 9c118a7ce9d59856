/** Converts target errors to quarantine reasons. */
import type { Rejection } from '@perennial/domain/delivery/migration/row/rules';
import { labelled, msg, type Text } from '@perennial/messages/message';
import type { Collided, Refused } from './write-rows.ts';

export type RefusedRow = { row: number; reason: Rejection };

/** The server's own message has no translation, so parameters would only repeat it in every row. */
export const inTable = (table: string, text: Text): Text =>
  text.messageCode === undefined ? { message: `${table}: ${text.message}` } : labelled(table, text);

export const refusal = ({ row, table, code, column, ...text }: Refused): RefusedRow => ({
  row,
  reason: {
    rule: `target.${code}`,
    ...inTable(table, text),
    ...(column === undefined ? {} : { column }),
  },
});

export const collision = ({ row, table }: Collided): RefusedRow => ({
  row,
  reason: { rule: 'key.collision', ...msg('row.keyExists', { table }) },
});
