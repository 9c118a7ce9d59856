import { isConclusive } from '../coverage/rules.ts';
import type { Figure } from './rules.ts';

type Measure = Pick<Figure, 'value' | 'coverage' | 'of' | 'missing'>;

/** Whether a figure stands for its whole period, as a headline must. */
export const isRepresentative = ({ value, coverage }: Measure): boolean =>
  value !== null && (!coverage || isConclusive(coverage));

/** Whether it says anything. If the records cover little of the period, only a figure with records behind it does. */
export const isInformative = ({ value, coverage, of, missing }: Measure): boolean =>
  coverage && !isConclusive(coverage) ? Boolean(value || of?.whole) : missing !== 'not-measured';

/** Sums of money are known without records, but zeros alone make no table. */
export const informativeFigures = <F extends Measure>(figures: readonly F[]): F[] => {
  const shown = figures.filter(isInformative);
  const isSparse = figures.some(({ coverage }) => coverage && !isConclusive(coverage));
  return isSparse ? shown.filter(({ value, of }) => value || of?.whole) : shown;
};
