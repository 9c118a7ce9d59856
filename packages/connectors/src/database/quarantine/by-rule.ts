import type { HeldRows } from '@perennial/domain/delivery/migration/report/rules';
import { heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { textRows } from '../postgres/session.ts';

/** Counts each row once, under its first violated rule. Resolved rows are also grouped by reason. */
export const quarantinedByRule = async (
  client: pg.Client,
  run: string,
): Promise<(HeldRows & { name: string })[]> => {
  const rows = await textRows(
    client,
    `SELECT name, reasons->0->>'rule', state, settled_why, settled_by, settled_approval, count(*) FROM perennial.quarantine
     WHERE run = $1 GROUP BY 1, 2, 3, 4, 5, 6 ORDER BY 1, 2, 3, 4, 5, 6`,
    [run],
  );
  return rows.map(([name, rule, state, why, by, approval, count]) => ({
    name: name ?? '',
    rule: rule ?? '',
    state: heldRowStates.find((one) => one === state) ?? 'open',
    rows: Number(count),
    ...(why === null || why === undefined ? {} : { why }),
    ...(by === null || by === undefined ? {} : { by }),
    ...(approval === null || approval === undefined ? {} : { approval }),
  }));
};
