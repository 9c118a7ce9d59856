/** Splits the difference of a column total by its causes. */
import { asEvidence, msg } from '@perennial/messages/message';
import type { ColumnTotal } from '../plan/rules.ts';
import type { ReportTotal } from '../report/rules.ts';
import { lineOf, unmeasuredTotal } from '../report/totals.ts';
import {
  type Amount,
  addAmounts,
  amountText,
  multiplyAmounts,
  parseAmount,
  roundAmount,
  subtractAmounts,
  zeroAmount,
} from '../value/amount.ts';
import { type Cause, causes, type Explanation } from './rules.ts';

export type TotalFacts = {
  /** Absent where the column has no value. */
  source?: Amount | undefined;
  target?: Amount | undefined;
  /** What each cause adds to the source's sum, in the source's unit. */
  measured: Partial<Record<Cause, Amount>>;
  factor?: string | undefined;
  /** Its values are floats, or a sheet's, whose last digits mean nothing. */
  isInexact?: boolean;
  /** The most that rounding can have changed the sum by. */
  rounding: number;
  /** What a remainder is. `computed`: a formula or query that cannot be traced may have caused it. */
  otherwise: 'computed' | 'live' | 'unexplained';
};

/** Without the zeros that a factor adds beyond `decimals`. */
const shortText = ({ units, scale }: Amount, decimals: number): string =>
  scale > decimals && units % 10n === 0n
    ? shortText({ units: units / 10n, scale: scale - 1 }, decimals)
    : amountText(addAmounts({ units, scale }, { units: 0n, scale: decimals }));

export const significantDecimals = 8;

const withoutNoise = ({ source, target, measured, rounding, ...facts }: TotalFacts): TotalFacts => {
  const round = (amount: Amount): Amount => roundAmount(amount, significantDecimals);
  return {
    ...facts,
    source: source && round(source),
    target: target && round(target),
    measured: Object.fromEntries(Object.entries(measured).map(([cause, amount]) => [cause, round(amount)])),
    rounding: rounding + causes.length / 10 ** significantDecimals,
  };
};

export const explainTotal = (total: ColumnTotal, given: TotalFacts): ReportTotal => {
  const facts = given.isInexact ? withoutNoise(given) : given;
  if (!facts.source && !facts.target) return unmeasuredTotal(total, asEvidence(msg('accounting.nothing')));
  const { source = zeroAmount, target = zeroAmount, factor = '1', rounding, otherwise } = facts;
  const kept = Object.values(facts.measured).reduce(addAmounts, source);
  const expected = multiplyAmounts(kept, parseAmount(factor) ?? zeroAmount);
  const rest = subtractAmounts(target, expected);
  const last = rest.units === 0n || Math.abs(Number(amountText(rest))) <= rounding ? 'rounded' : otherwise;
  const parts: TotalFacts['measured'] = {
    ...facts.measured,
    converted: subtractAmounts(expected, kept),
    [last]: rest,
  };
  const explained = causes.flatMap((cause): Explanation | [] => {
    const amount = parts[cause];
    if (!amount?.units) return [];
    const decimals = Math.max(source.scale, target.scale);
    return { cause, amount: shortText(amount, decimals), ...(cause === 'converted' && { factor }) };
  });
  const sum = lineOf({ source, target });
  const figures = { source: sum.source ?? '', target: sum.target ?? '', rest: amountText(rest) };
  const name = `${total.source.from}.${total.source.sum[0]}`;
  const outcomes = {
    rounded: ['passed', msg('accounting.explained', figures)],
    computed: ['inconclusive', msg('accounting.untracedRest', figures)],
    live: ['inconclusive', msg('accounting.live', figures)],
    unexplained: ['failed', msg('accounting.unexplained', { name, ...figures })],
  } as const;
  const [verdict, evidence] = outcomes[last];
  const differing = Number(explained.length > 0);
  return {
    id: total.id,
    ...total.title,
    verdict,
    ...asEvidence(evidence),
    groups: 1,
    differing,
    rows: [],
    sum,
    explained,
  };
};

const withoutUnit = (title: string): string =>
  title.replace(/\s*[(（][^()（）]*[万千亿][^()（）]*[)）]|[十百千万亿]+元/, '');

/** For a source in 万元, which the plan converts. Both sides are shown in yuan, so the conversion is no difference. */
export const explainInYuan = (
  total: ColumnTotal,
  { factor = '1', source, measured, ...facts }: TotalFacts,
): ReportTotal => {
  const converted = (amount: Amount): Amount => multiplyAmounts(amount, parseAmount(factor) ?? zeroAmount);
  const title = { zh: withoutUnit(total.title.zh), en: withoutUnit(total.title.en) };
  return explainTotal(
    { ...total, title },
    {
      ...facts,
      source: source && parseAmount(shortText(converted(source), facts.target?.scale ?? 0)),
      measured: Object.fromEntries(
        Object.entries(measured).map(([cause, amount]) => [cause, converted(amount)]),
      ),
    },
  );
};
