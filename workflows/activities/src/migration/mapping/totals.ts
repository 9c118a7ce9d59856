/** Measures the plan's business totals on both sides. */

import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { aggregateRows } from '@perennial/connectors/database/query/aggregate';
import { reasonOf } from '@perennial/connectors/errors';
import type { Total } from '@perennial/domain/migration/plan/rules';
import type { Measured, ReportTotal } from '@perennial/domain/migration/report/rules';
import {
  compareTotal,
  maxTotalRows,
  type TotalRows,
  unmeasuredTotal,
} from '@perennial/domain/migration/report/totals';
import { hexOf } from '@perennial/domain/migration/value/binary';
import type { CheckResult } from '@perennial/domain/migration/verdict/rules';
import { asEvidence, evidenceIn, msg } from '@perennial/messages/message';
import { clippedEvidence } from '../../flow/capped.ts';
import { querySource, queryTarget } from '../query-sides.ts';
import type { OpenRun } from '../run-context.ts';

const { signal } = new AbortController();

const sourceRows = async (run: OpenRun, { source }: Total): Promise<TotalRows> => {
  if (typeof source === 'string') return querySource(run)(source, maxTotalRows + 1);
  const rows = await aggregateRows(run.source, source, signal);
  return rows.map((row) =>
    row.map((field) => (field === null || typeof field === 'string' ? field : hexOf(field.bytes))),
  );
};

export const measureTotals = async (run: OpenRun): Promise<ReportTotal[]> => {
  const totals: ReportTotal[] = [];
  for (const total of run.plan.verify.totals ?? [])
    try {
      const source = await sourceRows(run, total);
      totals.push(
        compareTotal(total, { source, target: await queryTarget(run)(total.target, maxTotalRows + 1) }),
      );
    } catch (error) {
      if (isUnavailable(error)) throw error;
      totals.push(
        unmeasuredTotal(total, clippedEvidence(msg('verify.queryFailed', { detail: reasonOf(error) }))),
      );
    }
  return totals;
};

export const totalCheck = ({ id, verdict, ...total }: ReportTotal): CheckResult => ({
  level: 'L3',
  id: `total.${id}`,
  verdict,
  ...asEvidence(evidenceIn(total)),
});

export const totalsMeasured = (load: string, totals: ReportTotal[]): Measured[] =>
  totals.length === 0 ? [] : [{ load, part: 'totals', table: '', at: Date.now(), checks: [], totals }];
