import { tablesWritten } from '../check/reads.ts';
import type { TablePlan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';

/** Keys named for each table. Introspection reads one more, which shows that there are others. */
export const maxExistingKeys = 10;

/** The written tables that are not empty, and a comment on each for the plan's author. */
export const draftExistingRows = (
  tables: readonly TablePlan[],
  target: SchemaInfo,
): { tables: string[]; notes: string[] } => {
  const written = new Set(tables.flatMap(tablesWritten));
  const found = target.tables.filter(({ name, existingKeys }) => written.has(name) && existingKeys);
  return {
    tables: found.map(({ name }) => name),
    notes: found.map(({ name, existingKeys = [] }) => {
      const keys = existingKeys.map((key, i) =>
        i < maxExistingKeys ? key.replaceAll(/[\p{C}\p{Z}]/gu, ' ') : '…',
      );
      return `${name} already has rows, which \`existingRows\` keeps: ${keys.join(', ')}`;
    }),
  };
};
