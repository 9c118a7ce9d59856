/** The target reports a missing parent by its new id, which nobody can find in the source. */
import { parentMissing } from '@perennial/connectors/database/load/late-rows';
import { oldKeysOf } from '@perennial/connectors/database/mapping/id-map';
import type { Rejection } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import type { OpenTarget } from '../run-context.ts';

const missingId = ({ rule, message }: Rejection, column: string): string | undefined =>
  rule === parentMissing ? message.split(`: ${column} = `)[1]?.split(' ')[0] : undefined;

/** Rewrites the reasons of quarantined rows whose `idOf` parent is missing, to name its old key. */
export const withOldKeys = async <Row extends { name: string; reasons: readonly Rejection[] }>(
  { plan, target, run }: OpenTarget,
  rows: readonly Row[],
): Promise<Row[]> => {
  const rewritten = new Map<Rejection, Rejection>();
  for (const { name, columns, splits = [] } of plan.tables) {
    const reasons = rows.flatMap((row) => (row.name === name ? row.reasons : []));
    for (const { to: column, value } of [...columns, ...splits.flatMap((split) => split.columns)]) {
      const ids = reasons.flatMap((reason) => missingId(reason, column) ?? []);
      if (!('idOf' in value) || ids.length === 0) continue;
      const parent = value.idOf.table;
      const keys = await oldKeysOf(target, { run, name: parent }, ids);
      for (const reason of reasons) {
        const key = keys.get(missingId(reason, column) ?? '')?.join(', ');
        if (key !== undefined)
          rewritten.set(reason, { ...reason, ...msg('reload.parentMissing', { column, parent, key }) });
      }
    }
  }
  return rows.map((row) => ({ ...row, reasons: row.reasons.map((one) => rewritten.get(one) ?? one) }));
};
