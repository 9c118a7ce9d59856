/** What a table whose rows have no key in the target has to do without. */
import type { Plan, TablePlan } from '../plan/rules.ts';
import { error, finding } from './find.ts';
import { tablesWritten } from './reads.ts';
import type { Finding } from './rules.ts';

export const keylessFindings = (table: TablePlan, plan: Plan, path: string): Finding[] => {
  const needingOne = {
    delta: (table.delta?.by ?? 'none') !== 'none',
    mode: table.mode === 'upsert',
    splits: (table.splits ?? []).length > 0,
    mergeOn: table.mergeOn !== undefined,
  };
  const others = plan.tables.filter(
    (one) => one.name !== table.name && tablesWritten(one).includes(table.to),
  );
  return [
    ...Object.entries(needingOne)
      .filter(([, isSaid]) => isSaid)
      .map(([field]) =>
        error(
          `${path}/${field}`,
          'keyless',
          `\`${field}\` needs a key, and rows of "${table.to}" have none`,
          'leave it out, or name a key in `upsertKey`',
        ),
      ),
    ...others.map(({ from }) =>
      error(
        `${path}/upsertKey`,
        'keyless',
        `"${table.to}" gets rows of "${from}", too, and without a key nothing tells them apart`,
        'name a key in `upsertKey`',
      ),
    ),
    finding(
      'info',
      `${path}/upsertKey`,
      'keyless',
      `rows of "${table.to}" have no key: equal ones are all kept, and the table is compared whole while the source stands still`,
      'give it a key where that takes too long, or where later writes have to go back',
    ),
  ];
};
