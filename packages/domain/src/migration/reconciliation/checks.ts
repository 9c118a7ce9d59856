/** Decides which gaps in the accounting stop a run, and which limit its proof. */

import { asEvidence, evidenceIn, type Message, msg } from '@perennial/messages/message';
import { isOneOf } from '../../sql/tokens.ts';
import { isColumnTotal, type Plan, type Total } from '../plan/rules.ts';
import { tablesIn, tokensIn } from '../query/tables.ts';
import type { ReportTotal } from '../report/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { type CheckResult, checkId } from '../verdict/rules.ts';
import { earlierReadLimits, unallowedChanges } from './released.ts';
import type { Accounting, RowAccount } from './rules.ts';

export type MeasuredTotal = { total: Total; result: ReportTotal };

/** A total that repeats the query's joins or filters would repeat its mistakes. */
const readsAlone = ({ source: side }: Total, table: string, source: SchemaInfo): boolean => {
  if (typeof side !== 'string') return side.from === table;
  const tokens = tokensIn(source, side);
  const names = tablesIn(source, tokens).map(({ name }) => name);
  return names.join() === table && !tokens.some((token) => isOneOf(token, 'join limit fetch distinct union'));
};

const joinFaults = ({ role, table, entry, allowed, ...counts }: RowAccount) =>
  (['dropped', 'repeated'] as const)
    .filter((kind) => role === 'strict' && counts[kind] && !allowed?.[kind])
    .map((kind) => ({
      id: checkId('rows', kind, entry, table),
      kind,
      fault: msg(`accounting.${kind}`, { table, entry, count: counts[kind] ?? 0, rows: counts.rows }),
    }));

type Facts = Pick<Accounting, 'rows' | 'values' | 'isSourceLive'> & {
  readsAsBefore?: boolean | undefined;
  totals: readonly MeasuredTotal[];
  source: SchemaInfo;
};

export const judgeAccounting = (
  plan: Plan,
  { rows, values, totals, source, isSourceLive, readsAsBefore }: Facts,
): { checks: CheckResult[]; limits: Accounting['limits'] } => {
  const checks: CheckResult[] = [];
  const limits: Message[] = readsAsBefore ? earlierReadLimits(plan, source) : [];
  const { version } = plan;
  for (const { table, column, kind, rows: count } of unallowedChanges(plan, values)) {
    const fault =
      kind === 'rounded'
        ? msg('accounting.rounded', { table, column, count })
        : msg('accounting.disagreed', { table, count });
    if (version < 3) limits.push(fault);
    else if (!isSourceLive)
      checks.push({
        level: 'L3',
        id: checkId('values', table, kind),
        verdict: 'failed',
        ...asEvidence(fault),
      });
  }
  for (const { role, table, entry } of rows) {
    const covers = ({ total, result }: MeasuredTotal): boolean =>
      result.verdict === 'passed' &&
      readsAlone(total, table, source) &&
      (!isColumnTotal(total) || total.target.table === entry);
    if (role === 'untraced' && !totals.some(covers))
      limits.push(msg('accounting.untraced', { table, entry }));
  }
  for (const { id, kind, fault } of rows.flatMap(joinFaults))
    if (version < 3) limits.push(fault);
    else
      checks.push({
        level: 'L3',
        id,
        verdict: 'failed',
        ...asEvidence(msg('accounting.joinFault', { why: fault, setting: kind })),
      });
  for (const { total, result } of totals) {
    const { id, verdict, evidenceCode } = result;
    // Totals differ while users work in the source. Signers are notified, and the freeze decides.
    if (verdict === 'failed' && isSourceLive) continue;
    // An empty column or a formula is no mistake. The reconciliation shows it as inconclusive.
    if (verdict === 'inconclusive' && isColumnTotal(total)) continue;
    if (version < 3 && evidenceCode === 'accounting.nothing')
      limits.push(msg('accounting.emptyTotal', { id }));
    else checks.push({ level: 'L3', id: `total.${id}`, verdict, ...asEvidence(evidenceIn(result)) });
  }
  return { checks, limits: limits.map(asEvidence) };
};
