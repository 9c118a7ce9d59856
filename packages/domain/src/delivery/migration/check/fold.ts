import type { Finding, FindingLevel } from './rules.ts';

const order: FindingLevel[] = ['error', 'warning', 'info'];

/** Findings as people read them: errors first, and each table's routine warnings as one, worded by `describe`. */
export const foldFindings = <One extends Pick<Finding, 'level' | 'path' | 'routine'>>(
  findings: readonly One[],
  describe: (params: { table: string; columns: string }) => Pick<Finding, 'message' | 'remedy'>,
): One[] => {
  const groups = Map.groupBy(findings, ({ routine }) => routine?.table);
  const folded = [...groups].flatMap(([table, group]): One[] => {
    const [first] = group;
    if (table === undefined || !first) return [];
    const columns = [...new Set(group.map(({ routine }) => routine?.column))].join(', ');
    const path = first.path.replace(/\/columns\/.*/, '');
    return [{ ...first, path, code: 'values', ...describe({ table, columns }) }];
  });
  return [...(groups.get(undefined) ?? []), ...folded].sort(
    (a, b) => order.indexOf(a.level) - order.indexOf(b.level),
  );
};
