/** Reports settings that a keyless table does not support. */

import { msg } from '@perennial/messages/message';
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
          msg('key.neededBy', { field, table: table.to }),
          msg('remedy.removeOrUpsertKey'),
        ),
      ),
    ...others.map(({ from }) =>
      error(
        `${path}/upsertKey`,
        'keyless',
        msg('key.sharedTarget', { table: table.to, from }),
        msg('remedy.upsertKey'),
      ),
    ),
    finding(
      'info',
      `${path}/upsertKey`,
      'keyless',
      msg('key.keyless', { table: table.to }),
      msg('remedy.keyIfSlow'),
    ),
  ];
};
