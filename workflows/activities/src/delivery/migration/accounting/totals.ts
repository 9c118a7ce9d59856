/** Measures the plan's business totals on both sides. */

import { isDeepStrictEqual } from 'node:util';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { aggregateRows } from '@perennial/connectors/database/query/aggregate';
import { reasonOf } from '@perennial/connectors/errors';
import { isColumnTotal, type Total } from '@perennial/domain/delivery/migration/plan/rules';
import type { ReportTotal } from '@perennial/domain/delivery/migration/report/rules';
import type { MeasuredTotal } from '@perennial/domain/delivery/migration/report/totals';
import {
  compareTotal,
  maxTotalRows,
  type TotalRows,
  unmeasuredTotal,
} from '@perennial/domain/delivery/migration/report/totals';
import { hexOf } from '@perennial/domain/delivery/migration/value/binary';
import { msg } from '@perennial/messages/message';
import { clippedEvidence } from '../../../platform/flow/capped.ts';
import { querySource, queryTarget } from '../query-sides.ts';
import type { OpenRun } from '../run-context.ts';
import { measureColumnTotal } from './column-total.ts';
import type { CountedRun } from './context.ts';

const { signal } = new AbortController();

const sourceRows = async (run: OpenRun, { source }: Total): Promise<TotalRows> => {
  if (typeof source === 'string') return querySource(run)(source, maxTotalRows + 1);
  const rows = await aggregateRows(run.source, source, signal);
  return rows.map((row) =>
    row.map((field) => (field === null || typeof field === 'string' ? field : hexOf(field.bytes))),
  );
};

const measureTotal = async (context: CountedRun, total: Total, breaksDown: boolean): Promise<ReportTotal> => {
  const { run } = context;
  try {
    if (isColumnTotal(total)) return await measureColumnTotal(context, total, breaksDown);
    const source = await sourceRows(run, total);
    return compareTotal(total, {
      source,
      target: await queryTarget(run)(String(total.target), maxTotalRows + 1),
    });
  } catch (error) {
    if (isUnavailable(error)) throw error;
    return unmeasuredTotal(total, clippedEvidence(msg('verify.queryFailed', { detail: reasonOf(error) })));
  }
};

/** With `breaksDown`, each source column is also compared by customer or lot, once. */
export const measureTotals = async (
  context: CountedRun,
  totals: readonly Total[],
  breaksDown = false,
): Promise<MeasuredTotal[]> => {
  const measured: MeasuredTotal[] = [];
  for (const total of totals) {
    const isFirst = !measured.some(
      (one) => one.result.groupedBy && isDeepStrictEqual(one.total.source, total.source),
    );
    measured.push({ total, result: await measureTotal(context, total, breaksDown && isFirst) });
  }
  return measured;
};
