import { type Coverage, isConclusive } from '../../contracts/coverage/rules.ts';
import type { MetricId } from '../../contracts/metrics/rules.ts';
import type { Unmeasured } from '../../contracts/opening/rules.ts';
import type { Money } from '../money/rules.ts';
import type { ArguedFrom, FeeAdjustment, FeeBand, FeeFormula, FeeStep, FeeTerm } from './rules.ts';

type Measured = { metric: MetricId; value: number | null; coverage?: Coverage };

const startOf = ({ from, fromMs }: FeeBand): number | undefined => from ?? fromMs;

const bandStep = (value: number, metric: ArguedFrom, bands: readonly FeeBand[]): Omit<FeeStep, 'id'> => {
  const rising = bands.toSorted((a, b) => (startOf(a) ?? -1) - (startOf(b) ?? -1));
  const at = rising.findLastIndex((band) => (startOf(band) ?? 0) <= value);
  const [band = { milliPct: 0 }, next = { milliPct: 0 }] = [rising[at], rising[at + 1]];
  const [from, below] = [startOf(band), startOf(next)];
  return {
    milliPct: band.milliPct,
    by: {
      metric,
      value,
      ...(from === undefined ? {} : { from }),
      ...(below === undefined ? {} : { below }),
    },
  };
};

const stepOf = (term: FeeTerm, figures: readonly Measured[], keepsReductions: boolean): FeeStep => {
  const { id, name, nameZh } = term;
  const named = { id, ...(name === undefined ? {} : { name }), ...(nameZh === undefined ? {} : { nameZh }) };
  if ('milliPct' in term) return { ...named, milliPct: term.milliPct };
  const { metric, bands } = term;
  const { value = null, coverage } = figures.find((figure) => figure.metric === metric) ?? {};
  const unmoved = { ...named, milliPct: 0, by: { metric, value: null } };
  const step = value === null ? unmoved : { ...named, ...bandStep(value, metric, bands) };
  const applies = !coverage || isConclusive(coverage) || (keepsReductions && step.milliPct < 0);
  return applies ? step : { ...unmoved, inconclusive: true };
};

/** Exact in integers; a part of a minor unit is dropped, whichever way the fee moves. */
export const adjustFee = (
  annual: Money,
  { terms, atLeast, atMost }: FeeFormula,
  figures: readonly Measured[],
  unmeasured?: Pick<Unmeasured, 'keepsFeeReductions'>,
): FeeAdjustment => {
  const steps = terms.map((term) => stepOf(term, figures, unmeasured?.keepsFeeReductions ?? false));
  const sum = steps.reduce((all, { milliPct }) => all + milliPct, 0);
  const milliPct = Math.min(atMost?.milliPct ?? sum, Math.max(atLeast?.milliPct ?? sum, sum));
  const change = Number((BigInt(annual.amount) * BigInt(milliPct)) / 100_000n);
  const limits = { ...(atLeast ? { atLeast } : {}), ...(atMost ? { atMost } : {}) };
  return { annual, steps, sum, limits, milliPct, change, next: annual.amount + change };
};
