/**
 * The list behind "proven". Each quantity and amount in the tables that a run reads is confirmed by a total, is excluded
 * by the plan, or limits the proof by name.
 */

import { type Message, msg } from '@perennial/messages/message';
import { tableOf } from '../check/find.ts';
import { excluder } from '../coverage/exclusions.ts';
import type { Plan } from '../plan/rules.ts';
import type { ReportTotal } from '../report/rules.ts';
import type { MeasuredTotal } from '../report/totals.ts';
import { type AmountColumn, isWholeCopy, type Mapping } from './amount-columns.ts';
import { isAmountName, isNotAdditive, isNumeric } from './amount-names.ts';
import { type Origin, originsOf } from './origins.ts';
import { isTotalOf } from './propose.ts';
import { type Accounting, type Cause, type ColumnSum, filtersAway } from './rules.ts';
import { isCoveredInSql } from './sql-totals.ts';

export type AmountFacts = Mapping &
  Pick<Accounting, 'rows' | 'leftOut' | 'isSourceLive'> & { plan: Plan; totals: readonly MeasuredTotal[] };

/** The reason why an amount is not confirmed. `unmeasured` ones are named together, in one sentence. */
type Doubt = Message | 'unmeasured';

const maxNamed = 10;

const listOf = (names: readonly string[]): string =>
  [...names.slice(0, maxNamed), ...(names.length > maxNamed ? ['…'] : [])].join(', ');

const nameOf = ({ table, column }: Pick<ColumnSum, 'table' | 'column'>): string => `${table}.${column}`;

const targetOf = ({ entry, mapping }: AmountColumn): string =>
  nameOf({ table: entry.to, column: mapping.to });

/** A part of a passed total's difference that was measured, but that the signed plan does not ask for. */
const unstatedLoss = (
  { rows }: AmountFacts,
  { entry, mapping }: AmountColumn,
  origin: Origin,
  { explained = [] }: ReportTotal,
): Message | undefined => {
  const loss = (cause: Cause) => {
    const { amount } = explained.find((one) => one.cause === cause) ?? {};
    return amount && { name: nameOf(origin), amount };
  };
  const [merged, unknown, filtered] = [loss('merged'), loss('filteredNull'), loss('filtered')];
  if (merged && !mapping.onMerge) return msg('accounting.mergedAway', merged);
  if (entry.allow?.dropped) return undefined;
  const losing = rows.filter((one) => one.entry === entry.name && filtersAway(one, rows));
  if (unknown && losing.some((one) => one.filteredNull)) return msg('accounting.nullFilter', unknown);
  const view = losing.find((one) => one.view && one.role === 'strict')?.view;
  return filtered && view ? msg('accounting.viewFilter', { ...filtered, view }) : undefined;
};

/** Each value is copied from a table's own row, so the checksums have compared it. */
const isComparedByRow = (
  { plan }: AmountFacts,
  { entry, origins }: Pick<AmountColumn, 'entry' | 'origins'>,
): boolean =>
  plan.verify.level !== 'L0' &&
  !entry.mergeOn &&
  origins.every(({ table, isPlain, lookup }) => table === entry.from && isPlain && !lookup);

const doubtAbout = (facts: AmountFacts, amount: AmountColumn): Doubt | undefined => {
  const { source, totals, isSourceLive } = facts;
  const { origins, mapping, isGuess } = amount;
  if (isCoveredInSql(facts, amount)) return undefined;
  const view = origins.find(({ table }) => tableOf(source, table)?.view);
  if (view)
    return isGuess ? undefined : msg('accounting.opaqueView', { view: view.table, name: targetOf(amount) });
  const [origin, second] = origins;
  const { result } =
    (origin && !second && totals.find(({ total }) => isTotalOf(total, origin, amount))) || {};
  if (!origin || !result) {
    const isCompared = origin && isComparedByRow(facts, amount);
    return isCompared || isNotAdditive(mapping.to) ? undefined : 'unmeasured';
  }
  const { verdict, evidenceCode, sum, explained = [] } = result;
  if (verdict === 'passed') return isGuess ? undefined : unstatedLoss(facts, amount, origin, result);
  if (evidenceCode === 'accounting.nothing') return undefined;
  // The freeze decides about a source that is in use.
  if (isSourceLive && explained.some(({ cause }) => cause === 'live')) return undefined;
  if (!sum) return 'unmeasured';
  const figures = { source: sum.source ?? '0', target: sum.target ?? '0' };
  return msg('accounting.unconfirmedTotal', { name: nameOf(origin), into: targetOf(amount), ...figures });
};

/** Amounts that no total can follow: they only go into a price, a text, a key or a split. */
const absorbedAmounts = (facts: AmountFacts, columns: readonly AmountColumn[]): string[] => {
  const { plan, source } = facts;
  const followed = new Set(
    columns.flatMap(({ mapping, origins }) =>
      origins.length > 1 && isNotAdditive(mapping.to) ? [] : origins.map(nameOf),
    ),
  );
  const used: Origin[] = [];
  for (const entry of plan.tables.filter((one) => one.splits || !isWholeCopy(facts, one))) {
    for (const mapping of entry.columns) {
      const origins = originsOf(facts, entry, mapping);
      if (isComparedByRow(facts, { entry, origins })) for (const one of origins) followed.add(nameOf(one));
      else used.push(...origins);
    }
    for (const split of entry.splits ?? [])
      used.push(...split.columns.flatMap((one) => originsOf(facts, entry, one)));
  }
  const isAmount = ({ table, column }: Origin): boolean =>
    isAmountName(column) &&
    tableOf(source, table)?.columns.some((one) => one.name === column && isNumeric(one)) === true;
  return [...new Set(used.filter(isAmount).map(nameOf))].filter((name) => !followed.has(name));
};

/** `columns` are those of all entries. No amount of a `faulty` entry is confirmed; its fault says why. */
export const judgeAmounts = (
  facts: AmountFacts,
  columns: readonly AmountColumn[],
  faulty: ReadonlySet<string>,
): { amounts: NonNullable<Accounting['amounts']>; limits: Message[]; unmeasured: AmountColumn[] } => {
  const { plan, leftOut } = facts;
  const isExcluded = excluder(plan);
  const doubts = columns.map((amount) => doubtAbout(facts, amount));
  const unmeasured = columns.filter((_, i) => doubts[i] === 'unmeasured');
  const withoutTotal = [
    ...unmeasured.map(targetOf),
    ...absorbedAmounts(facts, columns).filter((name) => !isExcluded('columns', name)),
  ];
  const forgotten = leftOut
    .filter((one) => !isExcluded('tables', one.table) && !isExcluded('columns', nameOf(one)))
    .map(nameOf);
  const doubted = doubts.filter((doubt) => typeof doubt === 'object');
  const { sound = [], spoiled = [] } = Object.groupBy(
    columns.filter((_, i) => !doubts[i]),
    ({ entry }) => (faulty.has(entry.name) ? 'spoiled' : 'sound'),
  );
  const listed = (code: 'accounting.unconfirmed' | 'accounting.forgotten', names: string[]): Message[] =>
    names.length === 0 ? [] : [msg(code, { count: names.length, list: listOf(names) })];
  return {
    amounts: {
      confirmed: sound.length,
      excluded: leftOut.length - forgotten.length,
      unconfirmed: spoiled.length + doubted.length + withoutTotal.length + forgotten.length,
    },
    limits: [
      ...doubted,
      ...listed('accounting.unconfirmed', withoutTotal),
      ...listed('accounting.forgotten', forgotten),
    ],
    unmeasured,
  };
};
