/** The verdict on a load's rows and amounts: which gaps stop a run, and which limit its proof. */

import { asEvidence, evidenceIn, type Message, msg } from '@perennial/messages/message';
import { explained } from '../message.ts';
import { isColumnTotal } from '../plan/rules.ts';
import type { MeasuredTotal } from '../report/totals.ts';
import { type CheckResult, checkId } from '../verdict/rules.ts';
import { type AmountColumn, amountColumnsOf } from './amount-columns.ts';
import { type AmountFacts, judgeAmounts } from './amounts.ts';
import { crossedPairs } from './crossed.ts';
import { earlierReadLimits, unallowedChanges } from './released.ts';
import type { Accounting, RowAccount } from './rules.ts';
import { readsAlone } from './sql-totals.ts';

type Facts = AmountFacts &
  Pick<Accounting, 'values'> & {
    readsAsBefore?: boolean | undefined;
    /** An earlier release began the run, and its signers were not promised the list of amounts. */
    isEarlierRun: boolean;
  };

type Fault = {
  id: string;
  why: Message;
  /** Replaces `why` where the fault stops the run. */
  withRemedy?: Message;
  /** Earlier releases did not look for it. */
  isOfList?: boolean;
  /** The entry whose amounts it puts in doubt. */
  entry?: string;
  verdict?: 'inconclusive';
};

const valueFaults = ({ plan, values, isSourceLive }: Facts): Fault[] =>
  (isSourceLive && plan.version >= 3 ? [] : unallowedChanges(plan, values)).map(
    ({ table, column, kind, rows: count }) => ({
      id: checkId('values', table, kind),
      why:
        kind === 'rounded'
          ? msg('accounting.rounded', { table, column, count })
          : msg('accounting.disagreed', { table, count }),
    }),
  );

const rowFaults = ({
  role,
  table,
  entry,
  allowed,
  keys,
  view,
  droppedFrom,
  ...counts
}: RowAccount): Fault[] =>
  (['dropped', 'repeated'] as const)
    .filter((kind) => role === 'strict' && counts[kind] && !allowed?.[kind])
    .map((kind) => {
      const facts = {
        table,
        entry: view ? `${view} → ${entry}` : entry,
        count: counts[kind] ?? 0,
        rows: counts.rows,
      };
      const named = keys?.[kind]?.join('; ');
      const why =
        named === undefined
          ? msg(`accounting.${kind}`, facts)
          : msg(`accounting.lookup.${kind}`, { ...facts, keys: named });
      const inSheet =
        kind === 'dropped' &&
        droppedFrom &&
        explained('accounting.droppedFromSheet', {
          sheet: droppedFrom.sheet,
          lines: droppedFrom.rows.join(', '),
          keys: named ?? '',
          count: facts.count,
          entry,
        });
      return {
        id: checkId('rows', kind, entry, table),
        why,
        entry,
        withRemedy:
          inSheet ||
          msg(named === undefined ? 'accounting.joinFault' : 'accounting.lookupFault', {
            why,
            setting: kind,
          }),
        isOfList: named !== undefined || view !== undefined,
      };
    });

const crossingFaults = (columns: readonly AmountColumn[]): Fault[] =>
  [...Map.groupBy(columns, ({ entry }) => entry)].flatMap(([entry, own]) => {
    const pairs = crossedPairs(entry, own);
    if (!pairs) return [];
    const named = { entry: entry.name, pairs };
    return {
      id: checkId('crossed', entry.name),
      why: msg('accounting.crossed', named),
      entry: entry.name,
      withRemedy: explained('accounting.crossed', named),
      isOfList: true,
    };
  });

const hasError = ({ total, result }: MeasuredTotal): boolean =>
  isColumnTotal(total) && !result.sum && result.evidenceCode !== 'accounting.nothing';

const errorFault = ({ result }: MeasuredTotal): Fault => ({
  id: `total.${result.id}`,
  why: msg('accounting.totalError', { id: result.id, why: evidenceIn(result) }),
  verdict: 'inconclusive',
  isOfList: true,
});

const untracedLimits = ({ rows, totals, source }: Facts): Message[] =>
  rows.flatMap(({ role, table, entry }) => {
    const covers = ({ total, result }: MeasuredTotal): boolean =>
      result.verdict === 'passed' &&
      readsAlone(total, table, source) &&
      (!isColumnTotal(total) || total.target.table === entry);
    return role === 'untraced' && !totals.some(covers) ? msg('accounting.untraced', { table, entry }) : [];
  });

/** The check of each total that was measured. */
export const judgeTotals = ({
  plan,
  totals,
  isSourceLive,
}: Pick<Facts, 'plan' | 'totals' | 'isSourceLive'>): { checks: CheckResult[]; limits: Message[] } => {
  const checks: CheckResult[] = [];
  const limits: Message[] = [];
  for (const { total, result } of totals) {
    const { id, verdict, evidenceCode } = result;
    // Totals differ while users work in the source. Signers are notified, and the freeze decides.
    if (verdict === 'failed' && isSourceLive) continue;
    // The list of amounts judges these.
    if (verdict === 'inconclusive' && isColumnTotal(total)) continue;
    if (plan.version < 3 && evidenceCode === 'accounting.nothing')
      limits.push(msg('accounting.emptyTotal', { id }));
    else checks.push({ level: 'L3', id: `total.${id}`, verdict, ...asEvidence(evidenceIn(result)) });
  }
  return { checks, limits };
};

export type Judgement = Required<Pick<Accounting, 'limits' | 'amounts'>> &
  Pick<ReturnType<typeof judgeAmounts>, 'unmeasured'> & { checks: CheckResult[] };

/** A fault stops a run, unless its plan was signed before that rule existed. It then limits the proof. */
export const judgeAccounting = (facts: Facts): Judgement => {
  const { plan, source, rows, totals, readsAsBefore, isEarlierRun } = facts;
  const columns = plan.tables.flatMap((entry) => amountColumnsOf(facts, entry));
  const faults = [
    ...valueFaults(facts),
    ...rows.flatMap(rowFaults),
    ...crossingFaults(columns),
    ...totals.filter(hasError).map(errorFault),
  ];
  const { stopping = [], limiting = [] } = Object.groupBy(faults, ({ isOfList }) =>
    plan.version < 3 || (isOfList && isEarlierRun) ? 'limiting' : 'stopping',
  );
  const measured = judgeTotals(facts);
  const faulty = new Set(faults.flatMap(({ entry }) => entry ?? []));
  const { amounts, unmeasured, limits: unconfirmed } = judgeAmounts(facts, columns, faulty);
  const limits = [
    ...(readsAsBefore ? earlierReadLimits(plan, source) : []),
    ...untracedLimits(facts),
    // The reconciliation of a stopped run must not read as if all were well.
    ...[...limiting, ...stopping.filter(({ isOfList }) => isOfList)].map(({ why }) => why),
    ...measured.limits,
    ...unconfirmed,
  ];
  const failed = stopping.map(
    ({ id, why, withRemedy = why, verdict }): CheckResult => ({
      level: 'L3',
      id,
      verdict: verdict ?? 'failed',
      ...asEvidence(withRemedy),
    }),
  );
  return { checks: [...failed, ...measured.checks], limits: limits.map(asEvidence), amounts, unmeasured };
};
