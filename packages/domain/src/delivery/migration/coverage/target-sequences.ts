/** The target's sequences that no column owns. Each is paired with the column that it fills, or named to the signers. */
import { columnOf, tableOf } from '../check/find.ts';
import type { Finding } from '../check/rules.ts';
import { planFinding } from '../message.ts';
import type { Plan } from '../plan/rules.ts';
import { isNumeric } from '../reconciliation/amount-names.ts';
import type { DatabaseObject, SchemaInfo } from '../schema-info/rules.ts';
import { sequencesOf } from './sequences.ts';

type Pairing = Pick<Plan, 'tables' | 'sequences' | 'targetSequences'>;

const unpaired = (
  { sequences = [], targetSequences = [] }: Pairing,
  target: SchemaInfo,
): DatabaseObject[] => {
  const paired = new Set([...sequences, ...targetSequences.map(({ name }) => name)]);
  return sequencesOf(target).filter(({ name, tables }) => tables.length === 0 && !paired.has(name));
};

/** Pairs `sale_seq`, `seq_sale` or `sale_id_seq` with the key of `sale`. */
export const draftTargetSequences = (plan: Pairing, target: SchemaInfo): Pick<Plan, 'targetSequences'> => {
  const keys = new Map<string, { table: string; column: string }>();
  for (const { to: table } of plan.tables) {
    const info = tableOf(target, table);
    const key = info?.primaryKey.length === 1 ? columnOf(info, info.primaryKey[0] ?? '') : undefined;
    if (!key || !isNumeric(key)) continue;
    for (const stem of [table, `${table}_${key.name}`])
      keys.set(stem.toLowerCase(), { table, column: key.name });
  }
  const found = unpaired(plan, target).flatMap(({ name, denied }) => {
    const key = keys.get(name.toLowerCase().replace(/(?<=^|\.)(seq|sq)_|_(sequence|seq|sq|s)$/, ''));
    return key && !denied ? { name, ...key } : [];
  });
  return found.length === 0 ? {} : { targetSequences: [...(plan.targetSequences ?? []), ...found] };
};

export const targetSequenceFindings = (plan: Plan, target: SchemaInfo): Finding[] => {
  const findings = (plan.targetSequences ?? []).flatMap((pair, i) => {
    const column = tableOf(target, pair.table)?.columns.find(({ name }) => name === pair.column);
    const isUsable = sequencesOf(target).some(({ name, denied }) => name === pair.name && !denied);
    return isUsable && column && isNumeric(column)
      ? []
      : planFinding('error', `/targetSequences/${i}`, 'values.targetSequence', pair);
  });
  const names = unpaired(plan, target)
    .map(({ name }) => name)
    .join(', ');
  if (names === '') return findings;
  return [
    ...findings,
    planFinding(
      'warning',
      '/target',
      'values.freeSequences',
      { names },
      plan.version < 3 ? 'limit' : 'notice',
    ),
  ];
};
