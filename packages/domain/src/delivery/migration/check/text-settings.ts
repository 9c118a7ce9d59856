/** Validates the columns that `source.columnEncodings` and `source.parentSpelling` name. */
import { planFinding } from '../message.ts';
import { methodOf } from '../plan/delta-method.ts';
import { acceptsAnyBytes, textSettingsOf } from '../plan/encoding-of.ts';
import type { Plan } from '../plan/rules.ts';
import type { ColumnInfo, SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import type { Finding } from './rules.ts';

export const textSettingFindings = (plan: Plan, source: SchemaInfo): Finding[] => {
  const { columnEncodings, parentSpelling } = textSettingsOf(plan.source);
  if (!columnEncodings && !parentSpelling) return [];
  const columns = new Map<string, { table: TableInfo; info: ColumnInfo }>(
    source.tables.flatMap((table) =>
      table.columns.map((info) => [`${table.name}.${info.name}`, { table, info }] as const),
    ),
  );
  const encodings = Object.entries(columnEncodings ?? {}).flatMap(([column, encoding]) => {
    const path = '/source/columnEncodings';
    const found = columns.get(column);
    if (found === undefined || !acceptsAnyBytes(source, found.info))
      return [planFinding('error', path, 'encoding.notApplicable', { column })];
    const { table, info } = found;
    // The bytes of a key cannot be derived from its text, so its row could not be looked up.
    const isMixedKey =
      [encoding].flat().length > 1 &&
      plan.tables.some(
        (one) =>
          one.from === table.name &&
          (one.key ?? table.primaryKey).includes(info.name) &&
          methodOf(plan, one, source) !== 'none',
      );
    return isMixedKey ? [planFinding('error', path, 'encoding.mixedKey', { column })] : [];
  });
  const spellings = (parentSpelling ?? []).flatMap((column, i) => {
    const { table, info } = columns.get(column) ?? {};
    const isValid = info?.looseEquality && table?.foreignKeys.some((key) => key.columns.includes(info.name));
    return isValid
      ? []
      : [planFinding('error', `/source/parentSpelling/${i}`, 'encoding.noParent', { column })];
  });
  return [...encodings, ...spellings];
};
