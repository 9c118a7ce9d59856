/** Each figure of the report, reckoned from its rows of evidence and nothing else. */
import { currencyOf } from '../contract/currency.ts';
import { metrics } from '../metrics/dictionary.ts';
import { percentOf } from '../metrics/percent.ts';
import { type MetricId, type MetricUnit, metricIds } from '../metrics/rules.ts';
import { spreadOf } from '../metrics/spread.ts';
import { evidenceOf } from './evidence.ts';
import type { EvidenceRow, Figure, QuarterFacts } from './rules.ts';

/** Told as lists, not as one figure. */
const listed: readonly MetricId[] = ['faults-by-class', 'faults-by-module', 'entitlement-use'];

const amounts = (rows: EvidenceRow[]): number[] => rows.map(({ amount = 0 }) => amount);

const reckon = (
  unit: MetricUnit,
  rows: EvidenceRow[],
  currency: string,
): Omit<Figure, 'metric' | 'evidence'> => {
  const nothing = rows.length === 0 ? ({ missing: 'nothing-due' } as const) : {};
  switch (unit) {
    case 'count':
    case 'units':
      return { value: rows.length };
    case 'money':
      return { value: amounts(rows).reduce((sum, amount) => sum + amount, 0), currency };
    case 'duration': {
      const spread = spreadOf(amounts(rows));
      return { value: spread.mean, ...nothing, spread };
    }
    case 'percent': {
      const part = rows.filter(({ counts }) => counts).length;
      return { value: percentOf(part, rows.length), ...nothing, of: { part, whole: rows.length } };
    }
  }
};

/** Money is what was booked, whatever was measured. Without any records, not even a count of 0 is known. */
const coverageOf = ({ unmeasured }: QuarterFacts, metric: MetricId, rows: EvidenceRow[]): Partial<Figure> => {
  const coverage = unmeasured?.coverage;
  if (!coverage || metrics[metric].unit === 'money') return {};
  const isUnknown = rows.length === 0 && (coverage.measured === 0 || metrics[metric].unit !== 'count');
  return isUnknown ? { coverage, value: null, missing: 'not-measured' } : { coverage };
};

export const figuresOf = (facts: QuarterFacts, wanted: readonly MetricId[] = metricIds): Figure[] =>
  wanted
    .filter((metric) => !listed.includes(metric))
    .map((metric) => {
      const rows = evidenceOf(facts, metric);
      const figure = reckon(metrics[metric].unit, rows, currencyOf(facts.contract));
      return {
        metric,
        ...figure,
        // Nobody has asked for a rating: that is not a quarter without any.
        ...(metric === 'satisfaction' && rows.length === 0 ? { missing: 'not-measured' as const } : {}),
        ...coverageOf(facts, metric, rows),
        evidence: [...new Set(rows.map(({ id }) => id))],
      };
    });
