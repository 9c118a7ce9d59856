import type {
  CreditAmount,
  CreditBand,
  CreditClause,
  CreditTerms,
  UpgradeGuarantee,
} from '../../credit/rules.ts';
import { either } from '../duration/either.ts';
import type { AmountFile, BandFile, ClauseFile, CreditsFile } from './schema.ts';

const amountOf = (file: AmountFile): CreditAmount =>
  'percentOfPeriodFee' in file
    ? { milliPct: Math.round(file.percentOfPeriodFee * 1_000), period: file.period }
    : file;

const overrunOf = ({
  every,
  everyMs,
  time = every === 'day' ? 'wall' : 'open',
  amount,
}: NonNullable<ClauseFile['perOverrun']>) => {
  const ms = either(every === 'day' ? '24h' : every, everyMs);
  if (ms === undefined) throw new TypeError('a credit clause was not checked');
  return { everyMs: ms, ...(time === 'wall' && { time }), amount: amountOf(amount) };
};

const bandOf = ({ below, over, overMs, amount }: BandFile): CreditBand => {
  if (below !== undefined) return { below, amount: amountOf(amount) };
  const ms = either(over, overMs);
  if (ms === undefined) throw new TypeError('a credit band was not checked');
  return { overMs: ms, amount: amountOf(amount) };
};

const severityOf = (band: CreditBand): number => ('below' in band ? -band.below : band.overMs);

const clauseOf =
  (common: UpgradeGuarantee | undefined) =>
  ({
    amount = { fixed: 0 },
    bands,
    perOverrun,
    alternative = common,
    ...rest
  }: ClauseFile): CreditClause => ({
    ...rest,
    amount: amountOf(amount),
    ...(bands ? { bands: bands.map(bandOf).sort((a, b) => severityOf(a) - severityOf(b)) } : {}),
    ...(perOverrun ? { perOverrun: overrunOf(perOverrun) } : {}),
    ...(alternative ? { alternative } : {}),
  });

export const creditsOf = ({ clauses, caps = {}, alternative }: CreditsFile): CreditTerms => ({
  clauses: clauses.map(clauseOf(alternative)),
  caps,
});
